package org.justonce.security;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.justonce.container.NodeSingleton;

/**
 * Knows API keys by the SHA-256 of their text. A key that was good stays good here for {@value
 * #CACHE_SECONDS} s without a look at the database, so one that was disabled elsewhere, or whose
 * time is over, stops within 5 s; one that is disabled here stops with the commit. An unknown key
 * is never cached. The store being down is an exception, never "unknown".
 *
 * <p>Callers of one key share a look at the database, and its failure too: while the database
 * hangs, none waits for more than one look after the other.
 */
@NodeSingleton
class KnownKeys {

  private static final int CACHE_SECONDS = 3;
  private static final int CACHE_SIZE = 10_000;

  @Inject private ApiKeys apiKeys;

  private final AsyncCache<String, ApiClient> clients;

  /** For the container. */
  KnownKeys() {
    this(null, Ticker.systemTicker());
  }

  /** Of the given keys, by the given clock. */
  KnownKeys(ApiKeys apiKeys, Ticker clock) {
    this.apiKeys = apiKeys;
    this.clients =
        Caffeine.newBuilder()
            .maximumSize(CACHE_SIZE)
            .expireAfterWrite(Duration.ofSeconds(CACHE_SECONDS))
            .ticker(clock)
            .buildAsync();
  }

  /**
   * The client of the key with this hash; empty when the key is unknown or revoked.
   *
   * @throws CancellationException when the look at the database has failed, with that as its cause
   */
  Optional<ApiClient> client(String keyHash) {
    CompletableFuture<ApiClient> own = new CompletableFuture<>();
    CompletableFuture<ApiClient> earlier = clients.asMap().putIfAbsent(keyHash, own);
    if (earlier != null) {
      return Optional.ofNullable(earlier.join());
    }
    lookUp(keyHash, own);
    return Optional.ofNullable(own.join());
  }

  /** The cache logs every failure of a look but a cancellation; its callers know better. */
  private void lookUp(String keyHash, CompletableFuture<ApiClient> look) {
    try {
      look.complete(apiKeys.client(keyHash));
    } catch (RuntimeException | Error e) {
      look.completeExceptionally(new CancellationException().initCause(e));
    }
  }

  /**
   * Forgets a key whose end has committed, or perhaps has, and a look at the database that is under
   * way.
   */
  void forget(@Observes(during = TransactionPhase.AFTER_COMPLETION) ApiKeyDisabled event) {
    clients.asMap().remove(event.keyHash());
  }
}
