package org.justonce.library;

import jakarta.ejb.EJBException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Providers;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.AnswerException;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Database;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.FailureAnswer;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoreFailure;

/**
 * The state of the idempotent resource method that the current request was routed to. Decides
 * whether an error response replaces the operation's result.
 */
@RequestScoped
class RoutedOperation {

  private static final Log LOG = Log.of(RoutedOperation.class);

  private static final int MAX_CAUSES = 100;

  /** The exception mappers that servers use when the application has none. */
  private static final Set<String> DEFAULT_MAPPERS =
      Set.of(
          "org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper",
          "org.glassfish.jersey.server.DefaultExceptionMapper");

  @Inject private Database database;
  @Inject private EffectCheck retrySafety;

  @Inject private BeanCallTrackers trackers;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.key-required", defaultValue = "false")
  private boolean keyRequired;

  private Caller caller;
  private HttpServletRequest request;
  private Method method;
  private Providers providers;
  private Optional<BeanCallTracker> tracker = Optional.empty();
  private boolean hasKey;
  private Thread admittedThread;
  private Exception failure;
  private boolean failureUnmapped;

  /** Called just before the idempotency filter runs. */
  void setCaller(Caller caller) {
    this.caller = caller;
  }

  /** Called after the idempotency filter admits the request, before the operation runs. */
  void begin(
      HttpServletRequest request, ResourceInfo resource, Providers providers, boolean hasKey) {
    this.request = request;
    this.method = resource.getResourceMethod();
    this.providers = providers;
    this.hasKey = hasKey;
    retrySafety.operationBegins(request);
    if (caller != null) {
      admittedThread = Thread.currentThread();
      tracker = hasKey ? trackers.begin(method, requiresKey(resource)) : Optional.empty();
    }
  }

  private boolean requiresKey(ResourceInfo resource) {
    return keyRequired
        || Optional.ofNullable(method.getAnnotation(Idempotent.class))
            .or(
                () ->
                    Optional.ofNullable(
                        resource.getResourceClass().getAnnotation(Idempotent.class)))
            .filter(Idempotent::keyRequired)
            .isPresent();
  }

  /** Whether the calling thread serves a request that the idempotency filter has admitted. */
  boolean isAdmitted() {
    return Thread.currentThread().equals(admittedThread);
  }

  boolean hasKey() {
    return hasKey;
  }

  /** Records the exception of an idempotent method, and returns the exception to throw instead. */
  Exception translateFailure(Method calledMethod, Exception thrown) {
    if (calledMethod.getName().equals(method.getName())) {
      failure = thrown;
    }
    // The EJB container needs the original exception to decide whether to commit.
    if (HostApplication.isSessionBean(calledMethod.getDeclaringClass())) {
      return thrown;
    }
    // Payara's mappers fail on both kinds of exception. end() chooses the final response.
    if (tracker.isPresent()
        && (failedBecauseTransactionExists()
            || (thrown instanceof EJBException && hasCaughtRollbackCause(tracker.get())))) {
      failureUnmapped = true;
      return new AnswerException(LibraryProblem.unsupported().toResponse());
    }
    if (!needsLibraryResponse(calledMethod, thrown)) {
      return thrown;
    }
    failureUnmapped =
        causes()
            .noneMatch(t -> t instanceof ProblemException || t instanceof WebApplicationException);
    return new AnswerException(new FailureAnswer(request, database, retrySafety, LOG).to(thrown));
  }

  /**
   * Ends the operation of a request with an idempotency key, before its response is stored.
   *
   * @param mapped whether the server has mapped the response from an exception
   * @return the problem to send instead; it is not stored, and the transaction is rolled back
   */
  Optional<Problem> end(Supplier<Caller> currentCaller, int status, BooleanSupplier mapped) {
    if (tracker.isEmpty()) {
      return Optional.empty();
    }
    BeanCallTracker endedTracker = tracker.get();
    tracker = Optional.empty();
    if (endedTracker.wasEndedByTheOperation()) {
      return Optional.of(reject(RejectionReason.OWN_TRANSACTION, false));
    }
    boolean continuedAfterFailure =
        hasCaughtRollbackCause(endedTracker)
            && (status < 400 || failureUnmapped || endedTracker.wasBeanCalledAfterRollbackMark());
    boolean thrown = status >= 400 && (failure != null || mapped.getAsBoolean());
    Optional<RejectionReason> reason;
    try {
      reason = endedTracker.end(request, status, thrown, causes().toList());
    } catch (PersistenceException e) {
      return Optional.of(
          (Problem) new FailureAnswer(request, database, retrySafety, LOG).to(e).getEntity());
    }
    if (caller.wasReplacedBy(currentCaller.get())) {
      reason = Optional.of(RejectionReason.LATE_LOGIN);
    } else if (failedBecauseTransactionExists()) {
      reason = Optional.of(RejectionReason.OWN_TRANSACTION);
    } else if (continuedAfterFailure) {
      reason = Optional.of(RejectionReason.CAUGHT_FAILURE);
    }
    return reason.map(found -> reject(found, retrySafety.isRepeatable(request)));
  }

  /** What the operation has thrown, and its causes. */
  private Stream<Throwable> causes() {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES);
  }

  private boolean failedBecauseTransactionExists() {
    return causes()
        .anyMatch(
            t -> t instanceof NotSupportedException || t instanceof InvalidTransactionException);
  }

  /** Whether the operation caught a bean's rollback exception, temporary database errors aside. */
  private boolean hasCaughtRollbackCause(BeanCallTracker calls) {
    return calls
        .rollbackCause()
        .filter(cause -> database.classify(cause) == StoreFailure.OTHER)
        .filter(cause -> causes().noneMatch(cause::equals))
        .isPresent();
  }

  private Problem reject(RejectionReason reason, boolean hadNoEffect) {
    reason.log(method);
    return hadNoEffect
        ? LibraryProblem.unsupported()
        : Problem.of(
            CommonProblem.EFFECT_UNKNOWN,
            "The operation may have saved something by itself. The server's log says what to change.");
  }

  /**
   * Whether the exception comes from the operation itself, and the application defines no response
   * for it: neither by a mapper, nor by a status below 500 or an entity in the exception.
   */
  private boolean needsLibraryResponse(Method calledMethod, Exception thrown) {
    if (!calledMethod.equals(method)) {
      return false;
    }
    if (thrown instanceof WebApplicationException e
        && (e.getResponse().getStatus() < 500 || e.getResponse().hasEntity())) {
      return false;
    }
    for (Throwable t = thrown; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof ProblemException) {
        return true;
      }
      if (isApplicationMapper(providers.getExceptionMapper(t.getClass()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isApplicationMapper(ExceptionMapper<?> mapper) {
    return mapper != null && !DEFAULT_MAPPERS.contains(mapper.getClass().getName());
  }
}
