package org.justonce.library;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.interceptor.Interceptor;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional.TxType;
import jakarta.ws.rs.core.Application;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.check.ContainerCheck;
import org.justonce.library.interception.InterceptedOperation;
import org.justonce.library.interception.RequiresTransaction;
import org.justonce.library.interception.SuccessObservers;
import org.justonce.library.interception.TransactionBoundaries;
import org.justonce.library.interception.TransactionCheck;

/**
 * The CDI extension that inspects the application which embeds this library, binds the library's
 * interceptors and adds its beans.
 */
public class HostApplication implements Extension {

  private static final String MESSAGING_PACKAGE = "org.justonce.messaging.";

  private final Set<String> usersOfMessages = new ConcurrentSkipListSet<>();
  private final Set<Class<?>> applications = ConcurrentHashMap.newKeySet();

  private final Set<Class<?>> resources = ConcurrentHashMap.newKeySet();
  private final LibraryEjbs libraryEjbs = new LibraryEjbs();
  private final SessionBeans sessionBeans = new SessionBeans();
  private final TransactionCheck transactionCheck = new TransactionCheck();
  private final EjbModuleUnit ejbModuleUnit = new EjbModuleUnit();

  private volatile boolean hasBeforeCompletionObserver;

  void recordContainer(@Observes BeforeBeanDiscovery event) {
    ContainerCheck.recordContainerFound();
  }

  <T> void guardOperations(
      @Observes @WithAnnotations(Idempotent.class) ProcessAnnotatedType<T> event) {
    Class<T> type = event.getAnnotatedType().getJavaClass();
    AnnotatedOperations.requireNoneMisplaced(type);
    if (!AnnotatedOperations.operationsOf(type).isEmpty()) {
      resources.add(type);
    }
    if (AnnotatedOperations.isTracked(type) && !Modifier.isFinal(type.getModifiers())) {
      event
          .configureAnnotatedType()
          .filterMethods(
              method ->
                  !Modifier.isFinal(method.getJavaMember().getModifiers())
                      && AnnotatedOperations.isProtected(type, method.getJavaMember()))
          .forEach(method -> method.add(InterceptedOperation.Literal.INSTANCE));
    }
  }

  /**
   * Lets the library see the exceptions of each bean that an idempotent operation may call, because
   * a bean can declare that its exception does not roll back. Only a {@code REQUIRED} method would
   * end its own transaction without a key, and joins the key's with one.
   */
  <T> void interceptTransactionalMethods(@Observes ProcessAnnotatedType<T> event) {
    AnnotatedType<T> type = event.getAnnotatedType();
    if (!LibraryEjbs.includes(type.getJavaClass())
        && !Modifier.isFinal(type.getJavaClass().getModifiers())
        && !type.isAnnotationPresent(Interceptor.class)
        && type.getMethods().stream().anyMatch(method -> requiresTransaction(type, method))) {
      event
          .configureAnnotatedType()
          .filterMethods(method -> requiresTransaction(type, method))
          .forEach(method -> method.add(RequiresTransaction.Literal.INSTANCE));
    }
  }

  private boolean requiresTransaction(AnnotatedType<?> bean, AnnotatedMethod<?> method) {
    return TransactionBoundaries.typeOf(
            method.getJavaMember(),
            method.getAnnotations(),
            bean.getAnnotations(),
            sessionBeans.isSessionBean(bean.getJavaClass()))
        .equals(Optional.of(TxType.REQUIRED));
  }

  void recordBean(@Observes ProcessManagedBean<?> event) {
    Class<?> type = event.getBean().getBeanClass();
    boolean isSessionBean = event instanceof ProcessSessionBean<?>;
    if (LibraryEjbs.includes(type)) {
      libraryEjbs.inspect(event.getBean(), isSessionBean);
    } else if (isSessionBean) {
      sessionBeans.record(type);
    }
    transactionCheck.checkBean(event.getAnnotatedBeanClass(), isSessionBean);
  }

  void requireTransactions(@Observes AfterDeploymentValidation event) {
    transactionCheck.failure().ifPresent(event::addDeploymentProblem);
  }

  public SessionBeans sessionBeans() {
    return sessionBeans;
  }

  /** False if the application has operations, and each is in a {@link DelegatingResource}. */
  public boolean mayHaveTrackedOperations() {
    return resources.isEmpty() || resources.stream().anyMatch(AnnotatedOperations::isTracked);
  }

  /** Whether an observer may change entities just before a commit. */
  public boolean hasBeforeCompletionObserver() {
    return hasBeforeCompletionObserver;
  }

  /** Whether the library's jar is in a WAR, and not in the EAR around it. */
  public static boolean isInAWar() {
    return String.valueOf(HostApplication.class.getProtectionDomain().getCodeSource())
        .contains("WEB-INF");
  }

  static boolean isOnLiberty() {
    return System.getProperty("wlp.install.dir") != null;
  }

  LibraryEjbs libraryEjbs() {
    return libraryEjbs;
  }

  <T> void adaptTransactionalObserver(
      @Observes ProcessObserverMethod<T, ?> event, BeanManager beans) {
    ObserverMethod<T> observer = event.getObserverMethod();
    if (observer.getTransactionPhase() == TransactionPhase.BEFORE_COMPLETION) {
      hasBeforeCompletionObserver = true;
    } else if (observer.getTransactionPhase() == TransactionPhase.AFTER_SUCCESS
        && mayHaveTrackedOperations()) {
      event
          .configureObserverMethod()
          .notifyWith(
              eventContext ->
                  beans
                      .createInstance()
                      .select(SuccessObservers.class)
                      .get()
                      .deliver(() -> observer.notify(eventContext)));
    }
  }

  void recordPersistenceContexts(
      @Observes @WithAnnotations(PersistenceContext.class) ProcessAnnotatedType<?> event) {
    ejbModuleUnit.addCandidates(event.getAnnotatedType().getJavaClass());
  }

  void recordApplication(@Observes ProcessAnnotatedType<? extends Application> event) {
    applications.add(event.getAnnotatedType().getJavaClass());
  }

  void recordUseOfMessages(@Observes ProcessInjectionPoint<?, ?> event) {
    InjectionPoint point = event.getInjectionPoint();
    if (point.getMember() != null && point.getType().getTypeName().contains(MESSAGING_PACKAGE)) {
      String user = point.getMember().getDeclaringClass().getName();
      if (!user.startsWith("org.justonce.")) {
        usersOfMessages.add(user);
      }
    }
  }

  void addBeans(@Observes AfterBeanDiscovery event, BeanManager beans) {
    ejbModuleUnit.registerEntityManager(event, beans);
    libraryEjbs.addMissingBeans(event, beans);
  }

  /** The application's Jakarta REST {@link Application} classes. */
  public Set<Class<?>> applications() {
    return applications;
  }

  /** The names of the application's classes that inject a messaging bean, such as the outbox. */
  public Set<String> usersOfMessages() {
    return usersOfMessages;
  }
}
