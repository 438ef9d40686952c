package org.justonce.idempotency.claim;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.util.Collection;
import java.util.List;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Database;

/** Lets a claim complete its key also when another claim has it by then. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class UnfencedStore extends JpaIdempotencyStore {

  @Inject private Database database;

  @Override
  public boolean complete(KeyClaim claim, StoredResponse response) {
    return database.execute(
            """
            UPDATE idempotency_record
            SET state = 'COMPLETED', owner = NULL, lease_until = NULL, status = ?, headers = ?,
              body = ?, completed_at = %s
            WHERE tenant = ? AND idempotency_key = ?"""
                .formatted(database.now()),
            response.status(),
            response.headersAsText(),
            response.body(),
            claim.id().tenant(),
            claim.id().key())
        == 1;
  }

  @Override
  public List<KeyClaim> renew(Collection<KeyClaim> claims) {
    super.renew(claims);
    return List.of();
  }
}
