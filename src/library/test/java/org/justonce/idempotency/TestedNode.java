package org.justonce.idempotency;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Providers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.fixture.FakeTransactionRegistry;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.idempotency.administration.FailFastSettings;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.JpaIdempotencyStore;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.RecentResponses;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.response.ResponseRewriting;
import org.justonce.idempotency.transaction.KeyedRequest;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.Database;
import org.justonce.platform.ProblemException;

/**
 * The idempotency layer of one node without a server: the real filters, cache and store, wired by
 * their annotations. Nodes on the same test database share their records and nothing else.
 */
final class TestedNode {

  /** These settings replace the defaults, whose timeouts a busy machine could reach. */
  private static final Map<String, String> SETTINGS =
      Map.of("justonce.idempotency.max-wait", "PT10M");

  private static final ThreadLocal<EntityManager> CURRENT_TRANSACTION = new ThreadLocal<>();
  private static final ThreadLocal<FakeExchange> CURRENT_EXCHANGE = new ThreadLocal<>();

  private final Map<Class<?>, Object> beans = new HashMap<>();
  private final AtomicLong cacheClockNanos = new AtomicLong();
  private final EntityManagerFactory persistenceUnit;
  private final EntityManager entityManager =
      threadBound(EntityManager.class, CURRENT_TRANSACTION::get);
  private final IdempotencyFilter filter;
  private final ResponseRecorder recorder;

  TestedNode(TestDatabase database) {
    this(database, store -> store);
  }

  /** Creates a node whose store is wrapped, for example to make it fail. */
  TestedNode(TestDatabase database, UnaryOperator<IdempotencyStore> wrapStore) {
    persistenceUnit = database.commit(EntityManager::getEntityManagerFactory);
    try {
      provideStore(database, wrapStore);
      provideContainer();
      bean(FailFastSwitch.class).look();
      filter = bean(IdempotencyFilter.class);
      recorder = bean(ResponseRecorder.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The idempotency layer cannot be wired.", e);
    }
  }

  /**
   * Passes the request through the filters, on a thread that handles no other request. The
   * operation must return a response with a body.
   */
  FakeExchange.Received send(FakeExchange exchange, Supplier<Response> operation) {
    CURRENT_EXCHANGE.set(exchange);
    try {
      exchange.setResponse(filterAndRun(exchange, operation));
      recorder.filter(exchange.requestContext(), exchange.responseContext());
      recorder.aroundWriteTo(exchange.writerContext());
      return exchange.received();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      KeyedRequest.of(exchange.servletRequest()).ifPresent(KeyedRequest::release);
      CURRENT_EXCHANGE.remove();
    }
  }

  private Response filterAndRun(FakeExchange exchange, Supplier<Response> operation) {
    try {
      filter.filter(exchange.requestContext());
    } catch (ProblemException e) {
      return e.problem().toResponse();
    }
    return exchange.abortedWith().orElseGet(operation);
  }

  /** The entity manager of the transaction in which the calling operation runs. */
  EntityManager entityManager() {
    return entityManager;
  }

  /** Cached responses expire only through this call. */
  void expireCache() {
    cacheClockNanos.addAndGet(Duration.ofMillis(RecentResponses.MAX_AGE_MS).toNanos());
  }

  /** Rolls the calling thread's transaction back. */
  void rollBack() {
    try (EntityManager ending = CURRENT_TRANSACTION.get()) {
      CURRENT_TRANSACTION.remove();
      ending.getTransaction().rollback();
    }
  }

  private void commit() {
    try (EntityManager ending = CURRENT_TRANSACTION.get()) {
      CURRENT_TRANSACTION.remove();
      ending.getTransaction().commit();
    }
  }

  private void begin() {
    if (CURRENT_TRANSACTION.get() != null) {
      throw new IllegalStateException("The thread already has a transaction.");
    }
    CURRENT_TRANSACTION.set(persistenceUnit.createEntityManager());
    entityManager.getTransaction().begin();
  }

  private void provideStore(TestDatabase database, UnaryOperator<IdempotencyStore> wrapStore)
      throws ReflectiveOperationException {
    JpaIdempotencyStore store = new JpaIdempotencyStore(entityManager, true, Optional.empty());
    // With a data source, the store looks up a known key by JDBC, as it does in a server.
    set(
        store,
        JpaIdempotencyStore.class.getDeclaredField("dataSource"),
        Optional.of(database.dataSource()));
    beans.put(IdempotencyStore.class, wrapStore.apply(store));
    beans.put(Database.class, new Database(entityManager));
    beans.put(RunningKeys.class, new RunningKeys(Duration.ofMinutes(1)));
    beans.put(
        RecentResponses.class,
        new RecentResponses(1 << 20, cacheClockNanos::get) {
          // Ignores the real time that has passed, so that a slow commit is cached too.
          @Override
          public void remember(
              RecordId key,
              Fingerprint fingerprint,
              StoredResponse response,
              Duration remaining,
              Duration age) {
            super.remember(key, fingerprint, response, remaining, Duration.ZERO);
          }
        });
    FailFastSetting open = new FailFastSetting(FailFastMode.AUTOMATIC, null, null, Instant.EPOCH);
    beans.put(
        FailFastSettings.class,
        Proxies.of(FailFastSettings.class, (proxy, method, arguments) -> open));
  }

  private void provideContainer() {
    beans.put(
        HttpServletRequest.class,
        threadBound(HttpServletRequest.class, () -> CURRENT_EXCHANGE.get().servletRequest()));
    beans.put(
        ResourceInfo.class,
        threadBound(ResourceInfo.class, () -> CURRENT_EXCHANGE.get().resourceInfo()));
    beans.put(Providers.class, Proxies.of(Providers.class, (proxy, method, arguments) -> null));
    beans.put(
        ResponseRewriting.class,
        new ResponseRewriting() {
          @Override
          public boolean isPossible() {
            return false;
          }
        });
    beans.put(Event.class, Transactions.noOpEvent());
    beans.put(TransactionSynchronizationRegistry.class, new FakeTransactionRegistry());
    beans.put(
        Outcomes.class,
        new Outcomes() {
          @Override
          public void count(Outcome outcome) {}
        });
    beans.put(
        UserTransaction.class,
        Proxies.of(
            UserTransaction.class,
            (proxy, method, arguments) -> {
              switch (method.getName()) {
                case "begin" -> begin();
                case "commit" -> commit();
                case "rollback" -> rollBack();
                case "getStatus" -> {
                  return CURRENT_TRANSACTION.get() == null
                      ? Status.STATUS_NO_TRANSACTION
                      : Status.STATUS_ACTIVE;
                }
                default -> throw new UnsupportedOperationException(method.getName());
              }
              return null;
            }));
  }

  /** Returns the node's only instance of the class, which is created and injected on first use. */
  private <T> T bean(Class<T> type) throws ReflectiveOperationException {
    if (!beans.containsKey(type)) {
      Object bean = construct(type);
      beans.put(type, bean);
      for (Field field : type.getDeclaredFields()) {
        if (Stream.of(Inject.class, Resource.class, Context.class)
            .anyMatch(field::isAnnotationPresent)) {
          set(bean, field, valueFor(field, field.getType()));
        }
      }
    }
    return type.cast(beans.get(type));
  }

  private Object construct(Class<?> type) throws ReflectiveOperationException {
    Optional<Constructor<?>> injected =
        Stream.of(type.getDeclaredConstructors())
            .filter(candidate -> candidate.isAnnotationPresent(Inject.class))
            .findAny();
    Constructor<?> constructor =
        injected.isPresent() ? injected.get() : type.getDeclaredConstructor();
    List<Object> arguments = new ArrayList<>();
    for (Parameter parameter : constructor.getParameters()) {
      arguments.add(valueFor(parameter, parameter.getType()));
    }
    constructor.setAccessible(true);
    return constructor.newInstance(arguments.toArray());
  }

  private Object valueFor(AnnotatedElement injectionPoint, Class<?> type)
      throws ReflectiveOperationException {
    ConfigProperty setting = injectionPoint.getAnnotation(ConfigProperty.class);
    if (setting == null) {
      return bean(type);
    }
    String value = SETTINGS.getOrDefault(setting.name(), setting.defaultValue());
    return switch (type.getSimpleName()) {
      case "int" -> Integer.valueOf(value);
      case "boolean" -> Boolean.valueOf(value);
      case "Duration" -> Duration.parse(value);
      case "List" -> List.of(value);
      case "Optional" -> Optional.empty();
      default -> throw new IllegalArgumentException(setting.name() + " has an unknown type.");
    };
  }

  private static void set(Object bean, Field field, Object value) throws IllegalAccessException {
    field.setAccessible(true);
    field.set(bean, value);
  }

  private static <T> T threadBound(Class<T> type, Supplier<T> current) {
    return Proxies.of(
        type,
        (proxy, method, arguments) -> {
          try {
            return method.invoke(Objects.requireNonNull(current.get(), type.getName()), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }
}
