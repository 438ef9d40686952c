package org.justonce.commitwatch;

import jakarta.ejb.Singleton;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.transaction.Transactional;
import java.lang.reflect.Modifier;

/** A CDI extension that adds commit-detecting interceptors to all transactional beans. */
public class TransactionalBeans implements Extension {

  <T> void addBinding(
      @Observes
          @WithAnnotations({Transactional.class, Stateless.class, Stateful.class, Singleton.class})
          ProcessAnnotatedType<T> event) {
    AnnotatedTypeConfigurator<T> type = event.configureAnnotatedType();
    boolean isClassTransactional = isTransactional(event.getAnnotatedType());
    // A binding on the class would keep a bean with a final method from being deployed.
    if (isClassTransactional
        && event.getAnnotatedType().getMethods().stream().noneMatch(TransactionalBeans::isFinal)) {
      type.add(EndsTransactions.Literal.INSTANCE);
      return;
    }
    type.filterMethods(
            method ->
                isClassTransactional
                    ? Modifier.isPublic(method.getJavaMember().getModifiers())
                        && !method.isStatic()
                        && !isFinal(method)
                    : method.isAnnotationPresent(Transactional.class))
        .forEach(method -> method.add(EndsTransactions.Literal.INSTANCE));
  }

  /** Open Liberty wraps failed commits itself, so the interceptor would only slow each call. */
  void vetoOnLiberty(@Observes ProcessAnnotatedType<FailedCommitInterceptor> event) {
    if (System.getProperty("wlp.install.dir") != null) {
      event.veto();
    }
  }

  private static boolean isFinal(AnnotatedMethod<?> method) {
    int modifiers = method.getJavaMember().getModifiers();
    return Modifier.isFinal(modifiers)
        && !Modifier.isPrivate(modifiers)
        && !Modifier.isStatic(modifiers)
        && method.getJavaMember().getDeclaringClass() != Object.class;
  }

  private static boolean isTransactional(AnnotatedType<?> type) {
    return type.isAnnotationPresent(Transactional.class)
        || type.getAnnotations().stream()
            .anyMatch(
                stereotype -> stereotype.annotationType().isAnnotationPresent(Transactional.class))
        || type.isAnnotationPresent(Stateless.class)
        || type.isAnnotationPresent(Stateful.class)
        || type.isAnnotationPresent(Singleton.class);
  }
}
