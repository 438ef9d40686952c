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
 * Knows of code that works in a bean's transaction where {@link BoundaryInterceptor} does not
 * enclose it. {@link ContextPerBean} would detach entities that such code goes on to change.
 */
final class UnseenBeans {

  private static final Log LOG = Log.of(UnseenBeans.class);
  private static final Pattern COMPLETE = Pattern.compile("metadata-complete\\s*=\\s*[\"']true");
  private static final Pattern BINDING = Pattern.compile("<interceptor-binding");
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final Set<Class<?>> sessionBeans = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> wrappedByDescriptor = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> referenced = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> withUserTransaction = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();
  private volatile boolean exist;
  private volatile boolean observeBeforeCompletion;

  /**
   * Notes a session bean that CDI knows. Open Liberty gives those of a complete descriptor no
   * interceptors of CDI.
   *
   * @param bound whether its methods were bound to the interceptor
   */
  void noteSessionBean(Class<?> bean, boolean bound) {
    sessionBeans.add(bean);
    if (!bound || (HostApplication.isOnLiberty() && descriptorHas(bean, COMPLETE))) {
      exist = true;
      report(bean);
    } else if (descriptorHas(bean, BINDING)) {
      wrappedByDescriptor.add(bean);
    }
  }

  private static boolean descriptorHas(Class<?> bean, Pattern wanted) {
    return !Descriptors.find(bean.getClassLoader(), "ejb-jar.xml", wanted).isEmpty();
  }

  /** Notes the type of a field with {@code @EJB}. A remote bean shares no entities. */
  void noteReference(Class<?> view) {
    if (!view.isAnnotationPresent(Remote.class) && !OwnBeans.includes(view)) {
      referenced.add(view);
    }
  }

  /** When all beans are known: a reference to none of them leads out of CDI. */
  void checkReferences() {
    for (Class<?> view : referenced) {
      if (sessionBeans.stream().noneMatch(view::isAssignableFrom)) {
        exist = true;
        report(view);
      }
    }
  }

  void noteUserTransaction(Class<?> holder) {
    withUserTransaction.add(holder);
  }

  /** Whether a caller may take the transaction of the key for one that it would begin itself. */
  boolean mayHaveJoined() {
    return !withUserTransaction.isEmpty()
        && STACK.walk(
            frames ->
                frames.anyMatch(one -> withUserTransaction.contains(one.getDeclaringClass())));
  }

  void noteObserverBeforeCompletion() {
    observeBeforeCompletion = true;
  }

  /** Whether any operation may call an enterprise bean that no interceptor sees. */
  boolean exist() {
    return exist;
  }

  /** Whether an observer may change entities just before the commit. */
  boolean observeBeforeCompletion() {
    return observeBeforeCompletion;
  }

  /** Whether an enterprise bean's own interceptors stand between its transaction and CDI's. */
  boolean wrap(Class<?> target, Method method) {
    return beanOf(target)
        .filter(
            bean ->
                wrappedByDescriptor.contains(bean)
                    || bean.isAnnotationPresent(Interceptors.class)
                    || method.isAnnotationPresent(Interceptors.class))
        .isPresent();
  }

  /** The session bean of which this is the class or a subclass. */
  Optional<Class<?>> beanOf(Class<?> target) {
    return Stream.<Class<?>>iterate(target, Objects::nonNull, Class::getSuperclass)
        .filter(sessionBeans::contains)
        .findFirst();
  }

  /** Whether the thread is in an enterprise bean outside CDI, which it has looked up. */
  boolean isInOne() {
    Optional<Class<?>> found =
        STACK.walk(
            frames ->
                frames
                    .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                    .filter(HostApplication::isSessionBean)
                    .filter(type -> !isOfAKnownBean(type))
                    .findFirst());
    found.ifPresent(this::report);
    return found.isPresent();
  }

  /** Its class, a superclass, or a proxy: WildFly's have the annotations of their bean. */
  private boolean isOfAKnownBean(Class<?> type) {
    return sessionBeans.stream()
        .anyMatch(bean -> type.isAssignableFrom(bean) || bean.isAssignableFrom(type));
  }

  private void report(Class<?> bean) {
    if (reported.add(bean)) {
      LOG.warn(
          "Justonce cannot see the calls of "
              + bean.getName()
              + ". So in a request with a key, entities stay managed until the response is made: a"
              + " change to one is saved, and a generated id or version may be missing. Declare the"
              + " bean by annotation, in a bean archive without metadata-complete.");
    }
  }
}
