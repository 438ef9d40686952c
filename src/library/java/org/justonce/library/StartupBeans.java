package org.justonce.library;

import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.platform.SetupException;

/**
 * Starts the library's startup beans where they are plain CDI beans. A server takes them for
 * enterprise beans only in a module whose annotations it reads: not in an EAR's {@code lib}, and
 * not with {@code metadata-complete}.
 *
 * <p>They start with CDI's {@link Startup}, which follows the application's own startup beans. On
 * WildFly that event of an EAR has no {@code java:comp}, so they take that of a web module.
 */
@ApplicationScoped
class StartupBeans {

  @Inject private Instance<HostApplication> host;
  @Inject private BeanManager beans;

  private boolean due;
  private Executor inAWebModule;

  synchronized void onStartup(@Observes Startup event) {
    if (unstarted().isEmpty()) {
      return;
    }
    if (contextService().isPresent()) {
      start();
    } else if (inAWebModule != null) {
      inAWebModule.execute(this::start);
    } else if (WebModuleSetup.isInUse()) {
      due = true;
    } else {
      throw new SetupException(
          "Justonce cannot start. On this server an EAR needs a WAR, in whose context the"
              + " background work runs. Add one; it may be empty.");
    }
  }

  /** Called in the context of that module. */
  synchronized void webModuleStarts() {
    if (due) {
      due = false;
      start();
    } else if (!unstarted().isEmpty()) {
      inAWebModule = contextService().map(ContextService::currentContextExecutor).orElse(null);
    }
  }

  /** Empty for a thread that works for no module. */
  private static Optional<ContextService> contextService() {
    try {
      return Optional.of(InitialContext.doLookup("java:comp/DefaultContextService"));
    } catch (NamingException noModule) {
      return Optional.empty();
    }
  }

  /** None under {@code liberty:run}, which deploys this class without its extension. */
  private List<Class<?>> unstarted() {
    return host.isResolvable() ? host.get().ownBeans().unstarted() : List.of();
  }

  private void start() {
    unstarted().forEach(type -> create(beans.resolve(beans.getBeans(type))));
  }

  private <T> void create(Bean<T> bean) {
    beans.getContext(ApplicationScoped.class).get(bean, beans.createCreationalContext(bean));
  }
}
