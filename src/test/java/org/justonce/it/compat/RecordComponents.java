package org.justonce.it.compat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.bytecode.ClassFile;

/**
 * Lists the components of a library's records. Java 21 record patterns depend on their number,
 * order and types, so a new component is a breaking change even if the old constructor is kept.
 */
final class RecordComponents {

  private RecordComponents() {}

  /** Returns the signature of each accessible record, such as {@code shop.Line(int size)}. */
  static Set<String> signaturesIn(File library) throws IOException, ClassNotFoundException {
    Set<String> records = new TreeSet<>();
    try (JarFile jar = new JarFile(library);
        URLClassLoader loader =
            new URLClassLoader(
                new URL[] {library.toURI().toURL()}, RecordComponents.class.getClassLoader())) {
      for (String entry : LibraryApi.classes(jar)) {
        ClassFile file = LibraryApi.read(jar, entry);
        if (Record.class.getName().equals(file.getSuperclass())) {
          Class<?> type = loader.loadClass(file.getName());
          if (isVisible(type)) {
            records.add(signature(type));
          }
        }
      }
    }
    return records;
  }

  private static boolean isVisible(Class<?> type) {
    return (Modifier.isPublic(type.getModifiers()) || Modifier.isProtected(type.getModifiers()))
        && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
  }

  private static String signature(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
        .collect(Collectors.joining(", ", type.getName() + "(", ")"));
  }
}
