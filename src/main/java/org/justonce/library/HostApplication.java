package org.justonce.library;

import jakarta.ejb.Singleton;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.Application;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.Guest;

/**
 * Looks at the application at its deployment, and fits the library to it. Only the library's jar
 * registers this extension.
 */
public class HostApplication implements Extension {

  private static final String MESSAGING = "org.justonce.messaging.";

  private final Set<String> usersOfMessages = new ConcurrentSkipListSet<>();
  private final Set<Class<?>> applications = ConcurrentHashMap.newKeySet();

  <T> void catchFailures(
      @Observes @WithAnnotations(Idempotent.class) ProcessAnnotatedType<T> event) {
    Class<T> type = event.getAnnotatedType().getJavaClass();
    if (mayBeIntercepted(type)) {
      event
          .configureAnnotatedType()
          .filterMethods(method -> isProtected(type, method.getJavaMember()))
          .forEach(method -> method.add(AnswersFailures.Literal.INSTANCE));
    }
  }

  /** An enterprise bean decides by the exception's class whether it commits. */
  private static boolean mayBeIntercepted(Class<?> type) {
    return !Modifier.isFinal(type.getModifiers())
        && Stream.of(Stateless.class, Stateful.class, Singleton.class)
            .noneMatch(type::isAnnotationPresent);
  }

  private static boolean isProtected(Class<?> type, Method method) {
    return !Modifier.isFinal(method.getModifiers())
        && (method.isAnnotationPresent(Idempotent.class)
            || type.isAnnotationPresent(Idempotent.class))
        && Stream.of(method.getAnnotations())
            .anyMatch(verb -> verb.annotationType().isAnnotationPresent(HttpMethod.class));
  }

  void noteApplication(@Observes ProcessAnnotatedType<? extends Application> event) {
    applications.add(event.getAnnotatedType().getJavaClass());
  }

  void noteUseOfMessages(@Observes ProcessInjectionPoint<?, ?> event) {
    InjectionPoint point = event.getInjectionPoint();
    if (point.getMember() != null && point.getType().getTypeName().contains(MESSAGING)) {
      String user = point.getMember().getDeclaringClass().getName();
      if (!user.startsWith("org.justonce.")) {
        usersOfMessages.add(user);
      }
    }
  }

  void announce(@Observes AfterBeanDiscovery event) {
    event.addBean().types(Guest.class).createWith(context -> new Guest() {});
  }

  /** The roots of its REST resources. */
  public Set<Class<?>> applications() {
    return applications;
  }

  /** The names of the application's classes that have a part of the message layer injected. */
  public Set<String> usersOfMessages() {
    return usersOfMessages;
  }
}
