package org.justonce.platform;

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

/** Lets {@link CommitWatch} see the calls of all beans whose transactions the container manages. */
public class TransactionalBeans implements Extension {

  <T> void look(
      @Observes
          @WithAnnotations({Transactional.class, Stateless.class, Stateful.class, Singleton.class})
          ProcessAnnotatedType<T> event) {
    AnnotatedTypeConfigurator<T> type = event.configureAnnotatedType();
    boolean whole = isTransactional(event.getAnnotatedType());
    // a binding on the class would keep a bean with a final method from being deployed
    if (whole
        && event.getAnnotatedType().getMethods().stream().noneMatch(TransactionalBeans::isFinal)) {
      type.add(EndsTransactions.Literal.INSTANCE);
      return;
    }
    type.filterMethods(
            method ->
                whole
                    ? Modifier.isPublic(method.getJavaMember().getModifiers())
                        && !method.isStatic()
                        && !isFinal(method)
                    : method.isAnnotationPresent(Transactional.class))
        .forEach(method -> method.add(EndsTransactions.Literal.INSTANCE));
  }

  /** Open Liberty does the same by itself, and each call would pay for it. */
  void spare(@Observes ProcessAnnotatedType<FailedCommitInterceptor> event) {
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
        || type.isAnnotationPresent(Stateless.class)
        || type.isAnnotationPresent(Stateful.class)
        || type.isAnnotationPresent(Singleton.class);
  }
}
