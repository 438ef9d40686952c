package org.justonce.library;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.Registration;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.HandlesTypes;
import jakarta.servlet.annotation.WebServlet;
import jakarta.ws.rs.Path;
import java.util.Map;
import java.util.Set;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.documentation.PolicyPage;
import org.justonce.idempotency.servlet.IdempotencyServletFilter;
import org.justonce.library.check.ContainerCheck;
import org.justonce.library.interception.TransactionCheck;
import org.justonce.problem.ProblemPage;

/**
 * Gives a web module the library's servlet filter and documentation pages where the server does not
 * scan for them: with the jar in an EAR's {@code lib}, and with {@code metadata-complete}. Open
 * Liberty runs no initializer of an EAR's {@code lib}; there, declare this class as a listener in
 * {@code web.xml}.
 */
@HandlesTypes({Idempotent.class, Path.class})
public class WebModuleSetup implements ServletContainerInitializer, ServletContextListener {

  private static volatile boolean inUse;

  /** Called by the server, which creates an instance for each web module before any starts. */
  public WebModuleSetup() {
    markInUse();
  }

  private static void markInUse() {
    inUse = true;
  }

  /** Whether the application has a web module that will tell {@link StartupBeans} of its start. */
  static boolean isInUse() {
    return inUse;
  }

  @Override
  public void onStartup(Set<Class<?>> annotatedClasses, ServletContext module) {
    ContainerCheck.requireContainer();
    if (annotatedClasses != null) {
      annotatedClasses.forEach(AnnotatedOperations::requireNoneMisplaced);
      requireTransactions(annotatedClasses);
    }
    setUp(module);
    module.addListener(new StartListener());
  }

  private static void requireTransactions(Set<Class<?>> classes) {
    SessionBeans sessionBeans = new SessionBeans();
    TransactionCheck check = new TransactionCheck();
    classes.forEach(type -> check.checkUnlessBean(type, sessionBeans.isSessionBean(type)));
    check
        .failure()
        .ifPresent(
            failure -> {
              throw failure;
            });
  }

  @Override
  public void contextInitialized(ServletContextEvent event) {
    setUp(event.getServletContext());
  }

  private static void setUp(ServletContext module) {
    if (!hasServletFilter(module)) {
      FilterRegistration.Dynamic filter =
          module.addFilter(
              IdempotencyServletFilter.class.getName(), IdempotencyServletFilter.class);
      filter.setAsyncSupported(true);
      filter.addMappingForUrlPatterns(null, true, "/*");
    }
    addPage(module, ProblemPage.class);
    addPage(module, PolicyPage.class);
  }

  public static boolean hasServletFilter(ServletContext module) {
    return isRegistered(module.getFilterRegistrations(), IdempotencyServletFilter.class);
  }

  private static void addPage(ServletContext module, Class<? extends Servlet> page) {
    if (!isRegistered(module.getServletRegistrations(), page)) {
      module
          .addServlet(page.getName(), page)
          .addMapping(page.getAnnotation(WebServlet.class).value());
    }
  }

  private static boolean isRegistered(
      Map<String, ? extends Registration> registrations, Class<?> type) {
    return registrations.values().stream()
        .anyMatch(one -> type.getName().equals(one.getClassName()));
  }

  private static final class StartListener implements ServletContextListener {
    @Override
    public void contextInitialized(ServletContextEvent event) {
      CDI.current().select(StartupBeans.class).get().onWebModuleStart();
    }
  }
}
