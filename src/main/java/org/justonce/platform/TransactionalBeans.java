package org.justonce.platform;

import jakarta.ejb.Singleton;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.transaction.Transactional;

/** Lets {@link CommitWatch} see the calls of all beans whose transactions the container manages. */
public class TransactionalBeans implements Extension {

  <T> void look(
      @Observes
          @WithAnnotations({Transactional.class, Stateless.class, Stateful.class, Singleton.class})
          ProcessAnnotatedType<T> event) {
    AnnotatedTypeConfigurator<T> type = event.configureAnnotatedType();
    if (isTransactional(event.getAnnotatedType())) {
      type.add(EndsTransactions.Literal.INSTANCE);
      return;
    }
    type.filterMethods(method -> method.isAnnotationPresent(Transactional.class))
        .forEach(method -> method.add(EndsTransactions.Literal.INSTANCE));
  }

  /** Open Liberty does the same by itself, and each call would pay for it. */
  void spare(@Observes ProcessAnnotatedType<FailedCommitInterceptor> event) {
    if (System.getProperty("wlp.install.dir") != null) {
      event.veto();
    }
  }

  private static boolean isTransactional(AnnotatedType<?> type) {
    return type.isAnnotationPresent(Transactional.class)
        || type.isAnnotationPresent(Stateless.class)
        || type.isAnnotationPresent(Stateful.class)
        || type.isAnnotationPresent(Singleton.class);
  }
}
