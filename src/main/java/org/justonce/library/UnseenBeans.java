package org.justonce.library;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.justonce.platform.Log;

/**
 * Knows of enterprise beans whose calls no interceptor sees. {@link KeyedWork} would take a bean
 * that they call for the outermost one, and detach entities that they go on to change. So it stands
 * back for them, and the log says what that means.
 */
final class UnseenBeans {

  private static final Log LOG = Log.of(UnseenBeans.class);
  private static final Pattern COMPLETE = Pattern.compile("metadata-complete\\s*=\\s*[\"']true");
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final Set<Class<?>> ofCdi = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();
  private volatile boolean exist;

  /**
   * Notes a session bean that CDI knows. Open Liberty gives those of a complete descriptor no
   * interceptors of CDI.
   *
   * @param bound whether its methods were bound to {@link BoundaryInterceptor}
   */
  void lookAt(Class<?> bean, boolean bound) {
    ofCdi.add(bean);
    if (!bound
        || (HostApplication.isOnLiberty()
            && !Descriptors.find(bean.getClassLoader(), "ejb-jar.xml", COMPLETE).isEmpty())) {
      exist = true;
      report(bean);
    }
  }

  /** Whether any operation may call one. */
  boolean exist() {
    return exist;
  }

  /** Whether the thread is in an enterprise bean of an archive that CDI does not scan. */
  boolean isInOne() {
    Optional<Class<?>> found =
        STACK.walk(
            frames ->
                frames
                    .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                    .filter(type -> HostApplication.isSessionBean(type) && !ofCdi.contains(type))
                    .findFirst());
    found.ifPresent(this::report);
    return found.isPresent();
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
