package org.justonce.idempotency.transaction;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.admission.Admission;
import org.justonce.idempotency.claim.IdempotencyStore;
import org.justonce.idempotency.claim.Leases;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.idempotency.operation.OperationTimes;
import org.justonce.idempotency.replay.CompletedKeys;
import org.justonce.idempotency.replay.RecentResponses;
import org.justonce.idempotency.response.SecondAttemptRunner;
import org.justonce.metrics.Outcomes;
import org.justonce.platform.EffectCheck;

/**
 * The beans that every {@link KeyedRequest} of a node uses. They are injected once, here, so that a
 * request does not pay for the creation of a bean.
 */
@NodeSingleton
public class NodeServices {

  @Resource UserTransaction transaction;

  @Inject Admission admission;
  @Inject IdempotencyStore store;
  @Inject Leases leases;
  @Inject RunningKeys runningKeys;
  @Inject CompletedKeys completedKeys;
  @Inject RecentResponses recentResponses;
  @Inject SecondAttemptRunner secondAttempts;
  @Inject TransactionFailures failures;
  @Inject EffectCheck effects;
  @Inject OperationTimes times;
  @Inject Outcomes outcomes;

  /** How long a claim waits for the transaction of a concurrent request with the same key. */
  @Inject
  @ConfigProperty(name = "justonce.idempotency.claim-wait", defaultValue = "PT0.1S")
  Duration claimWait;
}
