package org.justonce.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the WAR's classes available without a server, from a temporary folder. */
final class WarClasses implements AutoCloseable {

  private static final String SERVER_JAR_ENTRIES =
      "wlp/dev/api/(spec|stable)/.*\\.jar|.*/apps/justonce\\.war|wlp/usr/.*/(%s)[^/]*\\.jar";
  private static final String WAR_ENTRIES = "WEB-INF/(classes/.*|lib/(%s).*)";

  private final Path folder = Files.createTempDirectory("justonce-classes");
  private URLClassLoader loader;

  private WarClasses() throws IOException {}

  /**
   * Also sets the thread's context class loader. The folder is deleted even after Ctrl-C.
   *
   * @param librariesRegex matches the start of the file name of each library that is needed
   */
  static WarClasses open(Path jar, String librariesRegex) throws IOException {
    WarClasses war = new WarClasses();
    Runtime.getRuntime().addShutdownHook(new Thread(war::close));
    war.extract(jar, librariesRegex);
    Thread.currentThread().setContextClassLoader(war.loader());
    return war;
  }

  private synchronized void extract(Path jar, String librariesRegex) throws IOException {
    List<Path> files =
        new ArrayList<>(
            DataFolder.extract(jar, SERVER_JAR_ENTRIES.formatted(librariesRegex), folder));
    files.addAll(
        DataFolder.extract(
            folder.resolve("wlp/usr/servers/justonce/apps/justonce.war"),
            WAR_ENTRIES.formatted(librariesRegex),
            folder));
    List<URL> classPath =
        new ArrayList<>(List.of(folder.resolve("WEB-INF/classes").toUri().toURL()));
    for (Path file : files) {
      if (file.toString().endsWith(".jar")) {
        classPath.add(file.toUri().toURL());
      }
    }
    loader = new URLClassLoader(classPath.toArray(URL[]::new));
  }

  synchronized ClassLoader loader() {
    return loader;
  }

  @Override
  public synchronized void close() {
    try {
      if (loader != null) {
        loader.close();
      }
      DataFolder.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
