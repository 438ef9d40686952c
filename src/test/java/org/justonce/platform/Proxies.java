package org.justonce.platform;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Creates stubs and decorators for interfaces that are too large to implement in a test. */
public final class Proxies {

  private Proxies() {}

  public static <T> T of(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
