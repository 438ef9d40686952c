package org.justonce.library.interception;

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
 * Keeps an idempotent resource method from running unless the idempotency filter has admitted its
 * request, and maps its exception to a problem response. An exception mapper would also catch the
 * exceptions of all other methods. Runs outside the operation's transaction interceptor.
 */
@Interceptor
@InterceptedOperation
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 1)
class OperationInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

  /** Matches the class names of the proxies that Weld and the servers generate. */
  private static final Pattern PROXY_CLASS = Pattern.compile("\\$\\$|\\$Proxy|\\.EJS|_Generated_");

  /** Matches the class names of the servers' Jakarta REST implementations. */
  private static final Pattern JAKARTA_REST =
      Pattern.compile(
          "org\\.jboss\\.resteasy\\.|org\\.glassfish\\.jersey\\.|\\.cxf\\.|\\.restfulWS");

  @Inject private RoutedOperation routedOperation;

  @AroundInvoke
  Object guard(InvocationContext call) throws Exception {
    if (!isAdmitted()) {
      if (isCalledByJakartaRest(call)) {
        throw RejectionReason.NO_FILTER.reject(call.getMethod());
      }
      return call.proceed();
    }
    routedOperation.requireTransactionOfKey();
    try {
      return call.proceed();
    } catch (Exception e) {
      throw routedOperation.translateFailure(call.getMethod(), e);
    }
  }

  private boolean isAdmitted() {
    try {
      return routedOperation.isAdmitted();
    } catch (ContextNotActiveException e) {
      return false;
    }
  }

  /** Callers other than Jakarta REST, such as a timer, need no idempotency filter. */
  private static boolean isCalledByJakartaRest(InvocationContext call) {
    List<StackFrame> frames = STACK.walk(Stream::toList);
    for (int i = frames.size() - 2; i >= 0; i--) {
      if (isResourceProxyFrame(frames.get(i), call)) {
        return isJakartaRestFrame(frames.get(i + 1));
      }
    }
    return frames.stream().anyMatch(OperationInterceptor::isJakartaRestFrame);
  }

  private static boolean isJakartaRestFrame(StackFrame frame) {
    return JAKARTA_REST.matcher(frame.getClassName()).find();
  }

  private static boolean isResourceProxyFrame(StackFrame frame, InvocationContext call) {
    Method operation = call.getMethod();
    Class<?> type = frame.getDeclaringClass();
    Class<?> resource = operation.getDeclaringClass();
    return frame.getMethodName().equals(operation.getName())
        && PROXY_CLASS.matcher(type.getName()).find()
        && Stream.concat(Stream.of(resource), Stream.of(resource.getInterfaces()))
            .anyMatch(view -> view.isAssignableFrom(type));
  }
}
