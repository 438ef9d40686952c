package org.justonce.library;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds {@link OperationInterceptor}, which turns an idempotent method's exceptions into error
 * responses. The library adds this annotation at deployment.
 */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@interface AnswersFailures {

  final class Literal extends AnnotationLiteral<AnswersFailures> implements AnswersFailures {
    static final Literal INSTANCE = new Literal();
    private static final long serialVersionUID = 1L;
  }
}
