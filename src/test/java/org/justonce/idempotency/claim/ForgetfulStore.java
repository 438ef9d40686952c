package org.justonce.idempotency.claim;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.replay.StoredResponse;

/** Records nothing: every call is the first of its key. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class ForgetfulStore implements IdempotencyStore {

  @Override
  public ClaimResult claim(KeyClaim claim, Duration wait) {
    return new ClaimResult.Claimed();
  }

  @Override
  public Optional<ClaimResult.Completed> find(RecordId key) {
    return Optional.empty();
  }

  @Override
  public boolean complete(KeyClaim claim, StoredResponse response) {
    return true;
  }

  @Override
  public boolean release(KeyClaim claim) {
    return true;
  }

  @Override
  public List<KeyClaim> renew(Collection<KeyClaim> claims) {
    return List.of();
  }
}
