package org.justonce.library;

import jakarta.ejb.Singleton;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises the application's session beans (EJBs), and their proxies. Unlike a CDI bean, such a
 * bean has a transaction without an annotation, and its container wraps its exceptions.
 */
public final class SessionBeans {

  private static final Pattern BEAN_CLASS =
      Pattern.compile("<ejb-class>\\s*(\\S+?)\\s*</ejb-class>");
  private static final Pattern INTERCEPTOR_BINDING = Pattern.compile("<interceptor-binding");

  private final Map<ClassLoader, Set<String>> declaredNames = new ConcurrentHashMap<>();
  private final Set<Class<?>> knownToCdi = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> withClassInterceptors = ConcurrentHashMap.newKeySet();

  public static boolean isAnnotated(Class<?> type) {
    return Stream.of(Stateless.class, Stateful.class, Singleton.class)
        .anyMatch(type::isAnnotationPresent);
  }

  /** Records a session bean that CDI has discovered. */
  void record(Class<?> bean) {
    knownToCdi.add(bean);
    if (bean.isAnnotationPresent(Interceptors.class)
        || !Descriptors.find(bean.getClassLoader(), "ejb-jar.xml", INTERCEPTOR_BINDING).isEmpty()) {
      withClassInterceptors.add(bean);
    }
  }

  /** Whether CDI, an annotation or an {@code ejb-jar.xml} says that the class is a session bean. */
  boolean isSessionBean(Class<?> type) {
    return knownToCdi.contains(type)
        || isAnnotated(type)
        || (type.getClassLoader() != null
            && declaredNames
                .computeIfAbsent(type.getClassLoader(), SessionBeans::ejbClassNamesIn)
                .contains(type.getName())
            && Stream.of(type.getInterfaces()).noneMatch(SessionBeans::isMessageListener));
  }

  /** Whether the class is a session bean or extends one, as a server's proxy does. */
  public boolean includes(Class<?> type) {
    return withSuperclasses(type).anyMatch(this::isSessionBean);
  }

  /**
   * Whether EJB interceptors run inside the call's transaction, but outside CDI's interceptors.
   * They may still change entities after the library's flush, so these must stay managed.
   */
  public boolean hasEjbInterceptors(InvocationContext call) {
    Class<?> target = call.getTarget().getClass();
    return withSuperclasses(target).anyMatch(withClassInterceptors::contains)
        || (call.getMethod().isAnnotationPresent(Interceptors.class) && includes(target));
  }

  private static Stream<Class<?>> withSuperclasses(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass);
  }

  /** A descriptor names the class of a message-driven bean by {@code <ejb-class>} too. */
  private static boolean isMessageListener(Class<?> interfaceType) {
    return interfaceType.getName().endsWith("MessageListener");
  }

  private static Set<String> ejbClassNamesIn(ClassLoader module) {
    return Descriptors.find(module, "ejb-jar.xml", BEAN_CLASS).stream()
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }
}
