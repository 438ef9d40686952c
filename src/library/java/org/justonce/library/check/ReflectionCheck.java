package org.justonce.library.check;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.Log;

/**
 * Checks at the start that another product has the members that Justonce uses by reflection. It
 * only warns, because an application may never reach the missing member.
 */
public final class ReflectionCheck {

  private static final Log LOG = Log.of(ReflectionCheck.class);

  private ReflectionCheck() {}

  /**
   * Logs one warning that names all missing members.
   *
   * @param product any object of the other product, for its class loader
   * @param members lines that each have a class name, and then names of its methods and fields.
   *     {@code a.b} is the member {@code b} of the type of {@code a}
   * @param consequence a sentence that says what will not work
   */
  public static void warnIfMissing(Object product, String members, String consequence) {
    List<String> missing =
        members
            .lines()
            .map(line -> line.split(" ", -1))
            .flatMap(
                words ->
                    Stream.of(words)
                        .skip(1)
                        .filter(
                            path -> !exists(product.getClass().getClassLoader(), words[0], path))
                        .map(path -> words[0] + "#" + path))
            .toList();
    if (!missing.isEmpty()) {
      LOG.warn(
          "Justonce uses %s by reflection, which this version lacks. %s Use a version that the manual names as tested"
              .formatted(String.join(", ", missing), consequence));
    }
  }

  private static boolean exists(ClassLoader loader, String className, String path) {
    try {
      Optional<Class<?>> type = Optional.of(Class.forName(className, false, loader));
      for (String name : path.split("\\.", -1)) {
        type = type.flatMap(owner -> typeOfMember(owner, name));
      }
      return type.isPresent();
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  private static Optional<Class<?>> typeOfMember(Class<?> owner, String name) {
    return Stream.of(owner.getMethods())
        .filter(method -> method.getName().equals(name) && !method.isBridge())
        .<Class<?>>map(Method::getReturnType)
        .findFirst()
        .or(
            () ->
                Stream.of(owner.getDeclaredFields())
                    .filter(field -> field.getName().equals(name))
                    .<Class<?>>map(Field::getType)
                    .findFirst());
  }
}
