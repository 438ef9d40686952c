package org.justonce.commitwatch;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The interceptor binding of beans and methods that may run in another transaction than their
 * caller. {@link TransactionalBeans} adds it at deployment; it is never written in source code.
 */
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@interface EndsTransactions {

  final class Literal extends AnnotationLiteral<EndsTransactions> implements EndsTransactions {

    static final Literal INSTANCE = new Literal();

    private static final long serialVersionUID = 1L;
  }
}
