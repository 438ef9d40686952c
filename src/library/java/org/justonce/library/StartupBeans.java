package org.justonce.library;

import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.container.SetupException;

/**
 * Starts the library's startup beans where they are plain CDI beans. A server treats them as
 * enterprise beans only in a module whose annotations it reads: not in an EAR's {@code lib}, and
 * not with {@code metadata-complete}.
 *
 * <p>They start with CDI's {@link Startup}, which follows the application's own startup beans. On
 * WildFly an EAR fires that event without {@code java:comp}, so the beans start in the context of a
 * web module.
 */
@ApplicationScoped
class StartupBeans {

  @Inject private HostApplication application;
  @Inject private BeanManager beans;

  private boolean waitingForWebModule;
  private Executor webModuleExecutor;

  synchronized void onStartup(@Observes Startup event) {
    if (unstartedBeans().isEmpty()) {
      return;
    }
    if (contextService().isPresent()) {
      start();
    } else if (webModuleExecutor != null) {
      webModuleExecutor.execute(this::start);
    } else if (WebModuleSetup.isInUse()) {
      waitingForWebModule = true;
    } else {
      throw new SetupException(
          "Justonce cannot start. On this server an EAR needs a WAR, in whose context the"
              + " background work runs. Add one; it may be empty.");
    }
  }

  /** Must be called in the context of the starting web module. */
  synchronized void onWebModuleStart() {
    if (waitingForWebModule) {
      waitingForWebModule = false;
      start();
    } else if (!unstartedBeans().isEmpty()) {
      webModuleExecutor = contextService().map(ContextService::currentContextExecutor).orElse(null);
    }
  }

  /** Returns empty if the calling thread has no module context. */
  private static Optional<ContextService> contextService() {
    try {
      return Optional.of(InitialContext.doLookup("java:comp/DefaultContextService"));
    } catch (NamingException noModule) {
      return Optional.empty();
    }
  }

  private List<Class<?>> unstartedBeans() {
    return application.libraryEjbs().unstartedBeans();
  }

  private void start() {
    unstartedBeans().forEach(type -> create(beans.resolve(beans.getBeans(type))));
  }

  private <T> void create(Bean<T> bean) {
    beans.getContext(ApplicationScoped.class).get(bean, beans.createCreationalContext(bean));
  }
}
