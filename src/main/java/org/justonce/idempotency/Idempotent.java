package org.justonce.idempotency;

import jakarta.ws.rs.NameBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes an operation a protected one: sent again with the same {@code Idempotency-Key}, it answers
 * what it answered first and does not run.
 *
 * <p>The record of the answer commits in the transaction of the effect, so everything that the
 * operation changes in the database must be in the calling thread's JTA transaction, which the
 * layer has begun; for a request without a key it begins none. The operation answers on that
 * thread: one that answers later (an {@code AsyncResponse}, a {@code CompletionStage}, server-sent
 * events) is refused at deployment.
 *
 * <p>Errors: 400 {@code idempotency-key-invalid} and {@code idempotency-key-missing}, 409 {@code
 * idempotency-key-reused} and {@code idempotency-request-in-progress}, 500 {@code
 * response-too-large}, 503 {@code idempotency-unavailable}, {@code outcome-unknown}, {@code busy}
 * and {@code overloaded}; {@code effect-unknown} when the operation has failed and may have
 * committed something outside that transaction.
 *
 * <h2>Operations without a transaction</h2>
 *
 * <p>The following applies only to an operation that has no {@code @Transactional} and is not on an
 * EJB. With a key, all its beans share one transaction, so if bean B throws, the changes of bean A
 * are rolled back too. Another transaction, such as {@code REQUIRES_NEW}, does not see the
 * operation's rows yet.
 *
 * <p>If the key is required, entities are flushed after each outermost transactional bean, and all
 * changes are saved. EclipseLink may miss a change inside a converted value, unless you call its
 * setter with a new value. If the key is optional, entities are also detached before and after such
 * a bean, as they are without a key. What the operation does outside its beans then has these
 * results, each of which is logged once:
 *
 * <ul>
 *   <li>It changes an entity that was loaded in or before an earlier bean, and nobody merges it:
 *       the change is dropped.
 *   <li>It reads an entity and changes it, and a bean then overwrites that attribute or the
 *       operation returns a 4xx: the change is dropped.
 *   <li>It reads an entity and changes it otherwise, or it calls {@code persist}, {@code merge},
 *       {@code remove} or {@code Outbox.append}: all its changes are saved.
 * </ul>
 *
 * <p>Entities stay managed after a bean if the operation's class has a {@code UserTransaction},
 * after a call to an EJB with {@code @Interceptors}, or if any observer is {@code
 * BEFORE_COMPLETION}.
 *
 * <p>In these cases the request gets 500 {@code idempotency-unsupported}, and the log says what to
 * change:
 *
 * <ul>
 *   <li>A change is to be saved, but a query ran or its row was loaded again without it, or it
 *       concerns a relationship or collection of a detached entity.
 *   <li>The operation catches a bean's exception that marks the transaction for rollback, and then
 *       succeeds or calls another bean.
 *   <li>It begins a {@code UserTransaction}, or calls a {@code NEVER} bean. If it has ended the
 *       transaction, it gets {@code effect-unknown} instead.
 * </ul>
 *
 * <p>Only the container's persistence context of the library's unit is flushed and detached, and
 * only with EclipseLink or Hibernate. If the library cannot intercept an EJB, it does neither, and
 * the log names that EJB.
 */
@NameBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Idempotent {

  /** How the key is held while the operation runs. */
  enum Hold {
    /**
     * By the operation's own transaction: the record is inserted in it, and a crash leaves neither
     * record nor effect. For operations whose only effect is in this database.
     */
    IN_TRANSACTION,

    /**
     * By a lease that is committed before the operation runs and renewed while it does. For
     * operations that also touch another system. After an owner that is gone, exactly one retry
     * takes over; the old owner, should it wake, can neither complete nor release the key, and its
     * transaction rolls back. What it did to the other system stays, so for that system the promise
     * is at least once, always under the same derived key: see {@link DownstreamKey}.
     *
     * <p>The operation's transaction is open all the while, though it holds no connection before it
     * is used. An operation that outlasts the server's transaction timeout is rolled back: 500
     * {@code internal-error}, and the key is free for a retry.
     */
    LEASED
  }

  /** How the key is held. */
  Hold hold() default Hold.IN_TRANSACTION;

  /** Whether a request without a key is refused with 400 {@code idempotency-key-missing}. */
  boolean keyRequired() default false;

  /**
   * How long a leased key stays held after its owner was last heard of, as an ISO 8601 duration of
   * whole seconds, {@code PT3S} at least; empty for {@code justonce.idempotency.lease}.
   */
  String lease() default "";

  /**
   * How long the answer is kept, as an ISO 8601 duration of whole seconds, {@code PT1S} at least;
   * empty for {@code justonce.idempotency.retention}.
   */
  String retention() default "";
}
