package org.justonce.library.interception;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Providers;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.HostApplication;
import org.justonce.library.SessionBeans;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Database;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.FailureAnswer;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.problem.AnswerException;

/**
 * The state of the idempotent resource method that the current request was routed to. Decides
 * whether an error response replaces the operation's result.
 */
@RequestScoped
class RoutedOperation {

  private static final Log LOG = Log.of(RoutedOperation.class);

  /**
   * The exception mappers that servers use when the application has none. Open Liberty adds its own
   * with MicroProfile Metrics.
   */
  private static final Set<String> DEFAULT_MAPPERS =
      Set.of(
          "org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper",
          "org.glassfish.jersey.server.DefaultExceptionMapper",
          "com.ibm.ws.jaxrs.defaultexceptionmapper.DefaultExceptionMapper");

  @Inject private Database database;
  @Inject private EffectCheck retrySafety;

  @Inject private BeanCallTrackers trackers;
  @Inject private HostApplication application;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.key-required", defaultValue = "false")
  private boolean keyRequired;

  private Caller caller;
  private HttpServletRequest request;
  private Class<?> resourceClass;
  private Method method;
  private Providers providers;
  private Optional<BeanCallTracker> tracker = Optional.empty();
  private boolean hasKey;
  private Thread admittedThread;
  private boolean hasThrown;

  /** Called just before the idempotency filter runs. */
  void setCaller(Caller caller) {
    this.caller = caller;
  }

  /** Called after the idempotency filter admits the request, before the operation runs. */
  void begin(
      HttpServletRequest request, ResourceInfo resource, Providers providers, boolean hasKey) {
    this.request = request;
    this.resourceClass = resource.getResourceClass();
    this.method = resource.getResourceMethod();
    this.providers = providers;
    this.hasKey = hasKey;
    retrySafety.operationBegins(request);
    // Without UnknownCallerFilter there is no caller, and OperationInterceptor rejects the call.
    if (caller != null) {
      admittedThread = Thread.currentThread();
      tracker = hasKey ? beginTracking() : Optional.empty();
    }
  }

  private Optional<BeanCallTracker> beginTracking() {
    boolean leased = annotation().filter(one -> one.hold() == Idempotent.Hold.LEASED).isPresent();
    try {
      return trackers.begin(method, requiresKey(), leased);
    } catch (PersistenceException e) {
      throw new AnswerException(new FailureAnswer(request, database, retrySafety, LOG).to(e));
    }
  }

  private boolean requiresKey() {
    return keyRequired || annotation().filter(Idempotent::keyRequired).isPresent();
  }

  private Optional<Idempotent> annotation() {
    return Optional.ofNullable(method.getAnnotation(Idempotent.class))
        .or(() -> Optional.ofNullable(resourceClass.getAnnotation(Idempotent.class)));
  }

  /** Whether the calling thread serves a request that the idempotency filter has admitted. */
  boolean isAdmitted() {
    return Thread.currentThread().equals(admittedThread);
  }

  boolean hasKey() {
    return hasKey;
  }

  /**
   * Rejects a request whose operation is about to run outside the key's transaction. A descriptor
   * can cause that for an EJB, and the check at the start reads only annotations.
   */
  void requireTransactionOfKey() {
    if (tracker.isPresent()
        && !tracker.get().wasOperationCalled()
        && trackers.current().isEmpty()) {
      throw RejectionReason.NO_TRANSACTION.reject(method);
    }
  }

  /** Records the exception of an idempotent method, and returns the exception to throw instead. */
  Exception translateFailure(Method calledMethod, Exception thrown) {
    // By name, since JAX-RS may have routed to the method of an EJB's interface.
    hasThrown |= calledMethod.getName().equals(method.getName());
    // The EJB container needs the original exception to decide whether to commit.
    if (SessionBeans.isAnnotated(calledMethod.getDeclaringClass())
        || !needsLibraryResponse(calledMethod, thrown)) {
      return thrown;
    }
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
    // A resource that the application creates with "new" has no interceptors, and no transaction.
    boolean hasTransaction = endedTracker.wasOperationCalled() || mayBeSessionBean();
    // Without a key, the container commits after a checked exception, and an optional key must not
    // change that. If the key is required, no request comes without one, so it rolls back.
    boolean containerDecides = hasTransaction && !requiresKey();
    try {
      endedTracker.end(
          request,
          status,
          !containerDecides && status >= 400 && (hasThrown || mapped.getAsBoolean()));
    } catch (PersistenceException e) {
      return Optional.of(
          (Problem) new FailureAnswer(request, database, retrySafety, LOG).to(e).getEntity());
    }
    if (caller.wasReplacedBy(currentCaller.get())) {
      return Optional.of(reject(RejectionReason.LATE_LOGIN));
    }
    if (status < 400 && !hasTransaction) {
      return Optional.of(reject(RejectionReason.NO_TRANSACTION));
    }
    return Optional.empty();
  }

  /** An EJB has its transaction even where the server applies no CDI interceptor to it. */
  private boolean mayBeSessionBean() {
    return resourceClass.isInterface() || application.sessionBeans().includes(resourceClass);
  }

  private Problem reject(RejectionReason reason) {
    reason.log(method);
    return retrySafety.isRepeatable(request)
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
