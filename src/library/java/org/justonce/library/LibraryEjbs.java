package org.justonce.library;

import jakarta.ejb.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.justonce.library.check.JustonceStartCheck;

/**
 * Records how the server has deployed the library's own EJB classes. They are enterprise beans
 * where the server reads their annotations, and plain CDI beans elsewhere.
 */
final class LibraryEjbs {

  private final Deque<Class<?>> unstartedBeans = new ConcurrentLinkedDeque<>();
  private final Queue<Class<?>> beansWithoutView = new ConcurrentLinkedQueue<>();

  static boolean includes(Class<?> type) {
    return type.getName().startsWith("org.justonce.")
        && SessionBeans.isAnnotated(type)
        && jarOf(type).equals(jarOf(LibraryEjbs.class));
  }

  private static String jarOf(Class<?> type) {
    return String.valueOf(type.getProtectionDomain().getCodeSource());
  }

  /**
   * Records a bean that is not a working EJB. In a WAR with {@code metadata-complete}, WildFly
   * creates enterprise beans but ignores their other annotations, so they have no view (a type to
   * inject them by) and do not start.
   */
  void inspect(Bean<?> bean, boolean isEnterpriseBean) {
    Class<?> type = bean.getBeanClass();
    if (isEnterpriseBean && bean.getTypes().contains(type)) {
      return;
    }
    if (isEnterpriseBean) {
      beansWithoutView.add(type);
    }
    if (type == JustonceStartCheck.class) {
      unstartedBeans.addFirst(type);
    } else if (type.isAnnotationPresent(Startup.class)) {
      unstartedBeans.addLast(type);
    }
  }

  /** The startup beans that the server will not start, with {@link JustonceStartCheck} first. */
  List<Class<?>> unstartedBeans() {
    return List.copyOf(unstartedBeans);
  }

  /** Adds a plain CDI bean for each enterprise bean that has no view. */
  void addMissingBeans(AfterBeanDiscovery event, BeanManager beans) {
    for (Class<?> type : beansWithoutView) {
      event
          .addBean()
          .read(beans.createAnnotatedType(type))
          .types(type)
          .scope(ApplicationScoped.class);
    }
  }
}
