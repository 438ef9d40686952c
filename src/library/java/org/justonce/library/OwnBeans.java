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

/**
 * What the server has made of the library's classes that are enterprise beans where it reads their
 * annotations, and plain CDI beans elsewhere.
 */
final class OwnBeans {

  private final Deque<Class<?>> unstarted = new ConcurrentLinkedDeque<>();
  private final Queue<Class<?>> halfRead = new ConcurrentLinkedQueue<>();

  static boolean includes(Class<?> type) {
    return type.getName().startsWith("org.justonce.") && HostApplication.isSessionBean(type);
  }

  /**
   * In a WAR with {@code metadata-complete}, WildFly makes enterprise beans but reads no more of
   * them: they have no view, and do not start.
   */
  void lookAt(Bean<?> bean, boolean isEnterpriseBean) {
    Class<?> type = bean.getBeanClass();
    if (isEnterpriseBean && bean.getTypes().contains(type)) {
      return;
    }
    if (isEnterpriseBean) {
      halfRead.add(type);
    }
    if (type == JustonceStartCheck.class) {
      unstarted.addFirst(type);
    } else if (type.isAnnotationPresent(Startup.class)) {
      unstarted.addLast(type);
    }
  }

  /** The startup beans that no server starts. The check of the tables comes first. */
  List<Class<?>> unstarted() {
    return List.copyOf(unstarted);
  }

  /** Adds a plain bean for each that the server has read by half. */
  void complete(AfterBeanDiscovery event, BeanManager beans) {
    for (Class<?> type : halfRead) {
      event
          .addBean()
          .read(beans.createAnnotatedType(type))
          .types(type)
          .scope(ApplicationScoped.class);
    }
  }
}
