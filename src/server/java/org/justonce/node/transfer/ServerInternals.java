package org.justonce.node.transfer;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reaches into the server's own objects by reflection. It finds each method and field only once,
 * because {@link ReceivedHead} needs eight of them for every request.
 */
final class ServerInternals {

  private static final Map<MemberName, Method> METHODS = new ConcurrentHashMap<>();
  private static final Map<MemberName, Field> FIELDS = new ConcurrentHashMap<>();

  private record MemberName(Class<?> type, String name) {}

  private interface Lookup<M> {
    M find() throws ReflectiveOperationException;
  }

  private ServerInternals() {}

  /** Calls public methods without parameters, each on the result of the one before. */
  static Object invokeChain(Object target, String... methods) throws ReflectiveOperationException {
    Object result = target;
    for (String name : methods) {
      Class<?> type = result.getClass();
      result =
          findOnce(METHODS, new MemberName(type, name), () -> type.getMethod(name)).invoke(result);
    }
    return result;
  }

  /** Reads a field that the object's own class declares. */
  static Object fieldOf(Object object, String name) throws ReflectiveOperationException {
    return declaredField(object.getClass(), name).get(object);
  }

  static Field declaredField(Class<?> type, String name) throws ReflectiveOperationException {
    return findOnce(FIELDS, new MemberName(type, name), () -> type.getDeclaredField(name));
  }

  private static <M extends AccessibleObject> M findOnce(
      Map<MemberName, M> found, MemberName name, Lookup<M> lookup)
      throws ReflectiveOperationException {
    M member = found.get(name);
    if (member == null) {
      member = lookup.find();
      member.setAccessible(true);
      found.put(name, member);
    }
    return member;
  }
}
