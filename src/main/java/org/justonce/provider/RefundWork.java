package org.justonce.provider;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.justonce.order.RefundAnswers;
import org.justonce.order.RefundRequest;
import org.justonce.order.value.RefundAsked;
import org.justonce.platform.CallContext;
import org.justonce.platform.Log;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.WakeUp;

/**
 * Asks providers for refunds, on every node: soon after a commit, and every few seconds what other
 * nodes have left. One that does not answer is asked again, after pauses that grow up to a minute.
 */
@Singleton
@Startup
@DependsOn({"PeriodicWork", "PaymentProviders"})
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class RefundWork {

  private static final Log LOG = Log.of(RefundWork.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Longer than any provider may take. */
  private static final Duration CLAIM = ProviderSettings.LONGEST_TIMEOUT.multipliedBy(3);

  /** How many are asked for at once. */
  private static final int BATCH = 8;

  @EJB private PeriodicWork work;
  @Inject private RefundSender sender;
  @Resource private ManagedExecutorService threads;
  @Inject private RefundAnswers answers;

  private final WakeUp wakeUp = new WakeUp();

  @PostConstruct
  void begin() {
    work.every(INTERVAL, "Refunds", this::askForAll, wakeUp);
  }

  /** For the container. */
  public void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) RefundAsked refund) {
    wakeUp.now();
  }

  private void askForAll() {
    List<RefundRequest> claimed;
    do {
      claimed = answers.claim(CLAIM, BATCH);
      try {
        threads.invokeAll(claimed.stream().map(this::question).toList());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    } while (claimed.size() == BATCH && !Thread.currentThread().isInterrupted());
  }

  private Callable<Void> question(RefundRequest refund) {
    return () -> {
      CallContext.ofWork().order(refund.orderId()).run(() -> askFor(refund));
      return null;
    };
  }

  private void askFor(RefundRequest refund) {
    try {
      sender.send(refund);
    } catch (RuntimeException e) {
      // nobody waits for the result; after the claim it is asked for again
      LOG.warn(
          "Refund " + refund.id() + " has no recorded outcome yet; retrying with the same key", e);
    }
  }
}
