package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.persistence.PersistenceException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rivals;

/** Callers of one key, whose look at the database takes its time. */
class KnownKeysTest {

  private static final int CALLERS = 8;
  private static final String KEY = "hash";
  private static final ApiClient CLIENT =
      new ApiClient("client", "acme", Set.of(Roles.ORDERS), "key:client", "API key 1");

  private final Rivals rivals = new Rivals();
  private final AtomicInteger looks = new AtomicInteger();
  private final CountDownLatch answer = new CountDownLatch(1);

  @AfterEach
  void end() {
    answer.countDown();
    rivals.close();
  }

  /** The first look waits for the answer, and fails if that is a failure. */
  private KnownKeys store(ApiClient found) {
    return new KnownKeys(
        new ApiKeys() {
          @Override
          ApiClient client(String keyHash) {
            if (looks.incrementAndGet() == 1) {
              awaitAnswer();
              if (found == null) {
                throw new PersistenceException("the database does not answer");
              }
            }
            return found;
          }
        },
        () -> 0);
  }

  private void awaitAnswer() {
    try {
      answer.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<Future<Optional<ApiClient>>> callAtOnce(KnownKeys store) {
    Set<Thread> waiting = ConcurrentHashMap.newKeySet();
    List<Future<Optional<ApiClient>>> calls =
        Stream.generate(
                () ->
                    rivals.start(
                        () -> {
                          waiting.add(Thread.currentThread());
                          return store.client(KEY);
                        }))
            .limit(CALLERS)
            .toList();
    await("all wait")
        .until(
            () ->
                waiting.size() == CALLERS
                    && waiting.stream()
                        .allMatch(thread -> thread.getState() == Thread.State.WAITING));
    return calls;
  }

  @Test
  void theyShareItsFailureInsteadOfWaitingForOneMoreEach() {
    KnownKeys store = store(null);
    List<Future<Optional<ApiClient>>> calls = callAtOnce(store);
    answer.countDown();
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThatThrownBy(() -> Rivals.result(call))
                    .hasStackTraceContaining("the database does not answer"));
    assertThat(looks).hasValue(1);
    assertThat(store.client(KEY)).as("asked anew").isEmpty();
  }

  @Test
  void theyShareItsSuccessWhichIsRemembered() {
    KnownKeys store = store(CLIENT);
    List<Future<Optional<ApiClient>>> calls = callAtOnce(store);
    answer.countDown();
    assertThat(calls).allSatisfy(call -> assertThat(Rivals.result(call)).contains(CLIENT));
    assertThat(store.client(KEY)).contains(CLIENT);
    assertThat(looks).hasValue(1);
  }

  /** It may have seen the key as it was before. */
  @Test
  void whoAsksAfterARevocationDoesNotGetTheResultOfALookThatBeganBefore() {
    KnownKeys store = store(CLIENT);
    List<Future<Optional<ApiClient>>> calls = callAtOnce(store);
    store.forget(new ApiKeyDisabled(KEY));
    assertThat(Rivals.result(rivals.start(() -> store.client(KEY)))).contains(CLIENT);
    assertThat(looks).hasValue(2);
    answer.countDown();
    assertThat(calls).allSatisfy(call -> assertThat(Rivals.result(call)).contains(CLIENT));
  }
}
