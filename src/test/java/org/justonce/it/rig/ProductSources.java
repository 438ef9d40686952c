package org.justonce.it.rig;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The source folders of all code that is not a test. */
public final class ProductSources {

  /** The packages that are not in the WAR. Each has a folder of the same name under src. */
  public static final List<String> OUTSIDE_WAR =
      List.of("adapter", "client", "demo", "driver", "launcher", "library");

  public static final List<Path> JAVA_FOLDERS =
      Stream.concat(Stream.of("main"), OUTSIDE_WAR.stream())
          .map(name -> Path.of("src", name, "java"))
          .toList();

  private ProductSources() {}
}
