package org.justonce.library;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a protected operation from running unless the filter has admitted its request, and turns
 * its failure into a problem. A mapper cannot do that: it would catch the failures of all other
 * operations too. Stands outside the operation's transaction.
 */
@Interceptor
@AnswersFailures
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 1)
class OperationInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

  /** In the names of the proxies that Weld and the servers make. */
  private static final Pattern GENERATED = Pattern.compile("\\$\\$|\\$Proxy|\\.EJS|_Generated_");

  /** In the names of the classes with which the servers implement Jakarta REST. */
  private static final Pattern JAKARTA_REST =
      Pattern.compile(
          "org\\.jboss\\.resteasy\\.|org\\.glassfish\\.jersey\\.|\\.cxf\\.|\\.restfulWS");

  @Inject private RoutedOperation routed;

  @AroundInvoke
  Object guard(InvocationContext call) throws Exception {
    if (!isAdmitted()) {
      if (isCalledByJakartaRest(call)) {
        throw Remedy.NO_FILTER.rejection(call.getMethod());
      }
      return call.proceed();
    }
    try {
      return call.proceed();
    } catch (Exception e) {
      throw routed.threw(call.getMethod(), e);
    }
  }

  private boolean isAdmitted() {
    try {
      return routed.isAdmitted();
    } catch (ContextNotActiveException e) {
      return false;
    }
  }

  /**
   * To any other caller, such as a Faces page, a timer or the application's own code, the operation
   * is a method like any other.
   */
  private static boolean isCalledByJakartaRest(InvocationContext call) {
    List<StackFrame> frames = STACK.walk(Stream::toList);
    for (int i = frames.size() - 2; i >= 0; i--) {
      if (isOfItsProxy(frames.get(i), call)) {
        return isOfJakartaRest(frames.get(i + 1));
      }
    }
    return frames.stream().anyMatch(OperationInterceptor::isOfJakartaRest);
  }

  private static boolean isOfJakartaRest(StackFrame frame) {
    return JAKARTA_REST.matcher(frame.getClassName()).find();
  }

  private static boolean isOfItsProxy(StackFrame frame, InvocationContext call) {
    Method operation = call.getMethod();
    Class<?> type = frame.getDeclaringClass();
    Class<?> resource = operation.getDeclaringClass();
    return frame.getMethodName().equals(operation.getName())
        && GENERATED.matcher(type.getName()).find()
        && Stream.concat(Stream.of(resource), Stream.of(resource.getInterfaces()))
            .anyMatch(view -> view.isAssignableFrom(type));
  }
}
