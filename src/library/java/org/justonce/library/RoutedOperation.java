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
 * The protected operation that the request has reached, and what is sent in place of its result.
 */
@RequestScoped
class RoutedOperation {

  private static final Log LOG = Log.of(RoutedOperation.class);

  private static final int MOST_CAUSES = 100;

  /** What servers answer with when the application has no mapper. */
  private static final Set<String> LAST_RESORTS =
      Set.of(
          "org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper",
          "org.glassfish.jersey.server.DefaultExceptionMapper");

  @Inject private Database database;
  @Inject private EffectCheck effect;

  @Inject private KeyedTransactions transactions;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.key-required", defaultValue = "false")
  private boolean keyRequired;

  private Caller caller;
  private HttpServletRequest request;
  private Method method;
  private Providers providers;
  private Optional<KeyedWork> work = Optional.empty();
  private boolean keyed;
  private Thread admitted;
  private Exception failure;
  private boolean unmapped;

  /** Notes that the layer is about to look at the request. */
  void isCalledBy(Caller known) {
    caller = known;
  }

  /** Notes that the layer has let the request pass, and the operation is about to run. */
  void begins(
      HttpServletRequest request, ResourceInfo resource, Providers providers, boolean keyed) {
    this.request = request;
    this.method = resource.getResourceMethod();
    this.providers = providers;
    this.keyed = keyed;
    effect.operationBegins(request);
    if (caller != null) {
      admitted = Thread.currentThread();
      work = keyed ? transactions.begin(method, requiresKey(resource)) : Optional.empty();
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

  /** Whether the calling thread works for a request that the layer has let pass. */
  boolean isAdmitted() {
    return Thread.currentThread().equals(admitted);
  }

  boolean hasKey() {
    return keyed;
  }

  /** Notes what a protected method has thrown, and returns what to throw in its place. */
  Exception threw(Method called, Exception thrown) {
    if (called.getName().equals(method.getName())) {
      failure = thrown;
    }
    // an enterprise bean decides by the exception's class whether it commits
    if (HostApplication.isSessionBean(called.getDeclaringClass())) {
      return thrown;
    }
    // Payara's own mappers fail on both; the response is chosen at the end
    if (work.isPresent()
        && (wantedNoTransaction()
            || (thrown instanceof EJBException && hasCaughtAFatalFailure(work.get())))) {
      unmapped = true;
      return new AnswerException(LibraryProblem.unsupported().toResponse());
    }
    if (!leavesToTheLibrary(called, thrown)) {
      return thrown;
    }
    unmapped =
        causes()
            .noneMatch(t -> t instanceof ProblemException || t instanceof WebApplicationException);
    return new AnswerException(new FailureAnswer(request, database, effect, LOG).to(thrown));
  }

  /**
   * Ends the operation of a request with a key, before the layer records its response.
   *
   * @param mapped whether the server says that the response stands for an exception
   * @return what to send instead; it is not recorded, and all is rolled back
   */
  Optional<Problem> ends(Supplier<Caller> now, int status, BooleanSupplier mapped) {
    if (work.isEmpty()) {
      return Optional.empty();
    }
    KeyedWork ended = work.get();
    work = Optional.empty();
    if (ended.wasEndedByTheOperation()) {
      return Optional.of(reject(Remedy.OWN_TRANSACTION, false));
    }
    boolean wentOn =
        hasCaughtAFatalFailure(ended) && (status < 400 || unmapped || ended.calledABeanInVain());
    boolean thrown = status >= 400 && (failure != null || mapped.getAsBoolean());
    Optional<Remedy> remedy;
    try {
      remedy = ended.end(request, status, thrown, causes().toList());
    } catch (PersistenceException e) {
      return Optional.of(
          (Problem) new FailureAnswer(request, database, effect, LOG).to(e).getEntity());
    }
    if (caller.wasReplacedBy(now.get())) {
      remedy = Optional.of(Remedy.LATE_LOGIN);
    } else if (wantedNoTransaction()) {
      remedy = Optional.of(Remedy.OWN_TRANSACTION);
    } else if (wentOn) {
      remedy = Optional.of(Remedy.CAUGHT_FAILURE);
    }
    return remedy.map(found -> reject(found, effect.isRepeatable(request)));
  }

  /** What the operation has thrown, and its causes. */
  private Stream<Throwable> causes() {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MOST_CAUSES);
  }

  private boolean wantedNoTransaction() {
    return causes()
        .anyMatch(
            t -> t instanceof NotSupportedException || t instanceof InvalidTransactionException);
  }

  /** Not one of the database, which a retry may not meet again. */
  private boolean hasCaughtAFatalFailure(KeyedWork keyedWork) {
    return keyedWork
        .fatalFailure()
        .filter(fatal -> database.classify(fatal) == StoreFailure.OTHER)
        .filter(fatal -> causes().noneMatch(fatal::equals))
        .isPresent();
  }

  private Problem reject(Remedy remedy, boolean hadNoEffect) {
    remedy.log(method);
    return hadNoEffect
        ? LibraryProblem.unsupported()
        : Problem.of(
            CommonProblem.EFFECT_UNKNOWN,
            "The operation may have saved something by itself. The server's log says what to change.");
  }

  /**
   * Whether the operation itself has thrown this, and the application has no answer of its own to
   * it: neither a mapper, nor a status below 500 or an entity in the exception.
   */
  private boolean leavesToTheLibrary(Method called, Exception thrown) {
    if (!called.equals(method)) {
      return false;
    }
    if (thrown instanceof WebApplicationException e
        && (e.getResponse().getStatus() < 500 || e.getResponse().hasEntity())) {
      return false;
    }
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof ProblemException) {
        return true;
      }
      if (isOfTheApplication(providers.getExceptionMapper(t.getClass()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOfTheApplication(ExceptionMapper<?> mapper) {
    return mapper != null && !LAST_RESORTS.contains(mapper.getClass().getName());
  }
}
