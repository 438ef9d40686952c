package org.justonce.order.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.payment.Door;

/**
 * Says of a resource method that it takes payment facts for the order that is the {@code id} of its
 * path, so that a replay of its answer is noted in the order's history.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface PaymentDoor {

  /** Which way they come in: by {@link Door#OPERATOR} for orders of any tenant. */
  Door value();
}
