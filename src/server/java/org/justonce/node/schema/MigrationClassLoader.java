package org.justonce.node.schema;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * A class loader that lets Flyway find the migration folders. Open Liberty finds a folder only by a
 * file in it, and Flyway's own workaround fails if the server's path contains a space.
 */
final class MigrationClassLoader extends ClassLoader {

  private static final String MARKER = "/flyway.location";

  MigrationClassLoader() {
    super(MigrationClassLoader.class.getClassLoader());
  }

  @Override
  @SuppressWarnings("deprecation") // URI rejects the spaces that some servers leave in their URLs.
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> folders = new ArrayList<>();
    for (URL marker : Collections.list(super.getResources(name + MARKER))) {
      String file = marker.toExternalForm();
      folders.add(new URL(file.substring(0, file.length() - MARKER.length())));
    }
    return folders.isEmpty() ? super.getResources(name) : Collections.enumeration(folders);
  }
}
