package org.justonce.library.interception;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds {@link OperationInterceptor} and {@link FlushInterceptor} to idempotent resource methods.
 * The library adds this annotation at deployment.
 */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface InterceptedOperation {

  final class Literal extends AnnotationLiteral<InterceptedOperation>
      implements InterceptedOperation {
    public static final Literal INSTANCE = new Literal();
    private static final long serialVersionUID = 1L;
  }
}
