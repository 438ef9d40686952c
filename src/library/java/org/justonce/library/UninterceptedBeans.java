package org.justonce.library;

import jakarta.ejb.Remote;
import jakarta.interceptor.Interceptors;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.platform.Log;

/**
 * Detects code that runs in a bean's transaction but outside {@link BoundaryInterceptor}. {@link
 * ContextPerBean} must not detach entities that such code may still change.
 */
final class UninterceptedBeans {

  private static final Log LOG = Log.of(UninterceptedBeans.class);
  private static final Pattern METADATA_COMPLETE =
      Pattern.compile("metadata-complete\\s*=\\s*[\"']true");
  private static final Pattern INTERCEPTOR_BINDING = Pattern.compile("<interceptor-binding");
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final Set<Class<?>> sessionBeans = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> beansWithXmlInterceptors = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> referencedEjbTypes = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> userTransactionHolders = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> reportedBeans = ConcurrentHashMap.newKeySet();
  private volatile boolean hasUninterceptedEjb;
  private volatile boolean hasBeforeCompletionObserver;

  /**
   * Records a session bean that CDI knows. Open Liberty applies no CDI interceptors to the beans of
   * a {@code metadata-complete} descriptor.
   */
  void recordSessionBean(Class<?> bean, boolean isIntercepted) {
    sessionBeans.add(bean);
    if (!isIntercepted
        || (HostApplication.isOnLiberty() && descriptorHas(bean, METADATA_COMPLETE))) {
      hasUninterceptedEjb = true;
      warnOnce(bean);
    } else if (descriptorHas(bean, INTERCEPTOR_BINDING)) {
      beansWithXmlInterceptors.add(bean);
    }
  }

  private static boolean descriptorHas(Class<?> bean, Pattern pattern) {
    return !Descriptors.find(bean.getClassLoader(), "ejb-jar.xml", pattern).isEmpty();
  }

  /** Records the type of a field with {@code @EJB}. A remote bean shares no entities. */
  void recordEjbReference(Class<?> view) {
    if (!view.isAnnotationPresent(Remote.class) && !LibraryEjbs.includes(view)) {
      referencedEjbTypes.add(view);
    }
  }

  /** Detects {@code @EJB} references to beans that CDI does not know. Call after bean discovery. */
  void checkReferences() {
    for (Class<?> view : referencedEjbTypes) {
      if (sessionBeans.stream().noneMatch(view::isAssignableFrom)) {
        hasUninterceptedEjb = true;
        warnOnce(view);
      }
    }
  }

  void recordUserTransaction(Class<?> holder) {
    userTransactionHolders.add(holder);
  }

  /** Whether a calling class has a UserTransaction, and so may rely on the open transaction. */
  boolean hasCallerWithUserTransaction() {
    return !userTransactionHolders.isEmpty()
        && STACK.walk(
            frames ->
                frames.anyMatch(
                    frame -> userTransactionHolders.contains(frame.getDeclaringClass())));
  }

  void recordBeforeCompletionObserver() {
    hasBeforeCompletionObserver = true;
  }

  /** Whether any operation may call an enterprise bean that no interceptor sees. */
  boolean hasUninterceptedEjb() {
    return hasUninterceptedEjb;
  }

  /** Whether an observer may change entities just before the commit. */
  boolean hasBeforeCompletionObserver() {
    return hasBeforeCompletionObserver;
  }

  /** Whether EJB interceptors run inside the bean's transaction, but outside CDI's interceptors. */
  boolean hasEjbInterceptors(Class<?> target, Method method) {
    return sessionBeanOf(target)
        .filter(
            bean ->
                beansWithXmlInterceptors.contains(bean)
                    || bean.isAnnotationPresent(Interceptors.class)
                    || method.isAnnotationPresent(Interceptors.class))
        .isPresent();
  }

  /** The session bean class that the target is or extends. */
  Optional<Class<?>> sessionBeanOf(Class<?> target) {
    return Stream.<Class<?>>iterate(target, Objects::nonNull, Class::getSuperclass)
        .filter(sessionBeans::contains)
        .findFirst();
  }

  /** Warns and returns true if an EJB unknown to CDI is calling, as after a JNDI lookup. */
  boolean reportIfInsideNonCdiBean() {
    Optional<Class<?>> found =
        STACK.walk(
            frames ->
                frames
                    .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                    .filter(HostApplication::isSessionBean)
                    .filter(type -> !isKnownBean(type))
                    .findFirst());
    found.ifPresent(this::warnOnce);
    return found.isPresent();
  }

  /** Also matches superclasses, and proxies, which on WildFly have the bean's annotations. */
  private boolean isKnownBean(Class<?> type) {
    return sessionBeans.stream()
        .anyMatch(bean -> type.isAssignableFrom(bean) || bean.isAssignableFrom(type));
  }

  private void warnOnce(Class<?> bean) {
    if (reportedBeans.add(bean)) {
      LOG.warn(
          "Justonce cannot see the calls of "
              + bean.getName()
              + ". So in a request with a key, entities stay managed until the response is made: a"
              + " change to one is saved, and a generated id or version may be missing. Declare the"
              + " bean by annotation, in a bean archive without metadata-complete.");
    }
  }
}
