package org.justonce.provider;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.platform.Meters;
import org.justonce.platform.PeriodicWork;

/** Runs the reconciliation of each provider on a thread of its own, so that none delays another. */
@Singleton
@Startup
@DependsOn({"PeriodicWork", "PaymentProviders"})
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ReconciliationWork {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final Metadata FAILING =
      Metadata.builder()
          .withName("justonce_reconciliation_failing_seconds")
          .withDescription("For how long reconciliation with a payment provider has failed.")
          .build();

  @EJB private PeriodicWork work;
  @EJB private PaymentProviders providers;
  @Inject private Reconciliation reconciliation;
  @Inject private ProviderAccounts accounts;
  @Inject private ProviderEventCounts counts;
  @Inject private Meters metrics;

  @PostConstruct
  void begin() {
    List<PaymentProvider> all = providers.all();
    all.forEach(provider -> counts.begin(provider.name()));
    all.forEach(this::reconcile);
    work.every(INTERVAL, "Notes of the last webhooks", () -> all.forEach(this::noteLastWebhook));
  }

  private void reconcile(PaymentProvider provider) {
    AtomicLong failingSeconds = new AtomicLong();
    metrics.gauge(FAILING, failingSeconds::doubleValue, new Tag("provider", provider.name()));
    if (!provider.canBeAsked()) {
      return;
    }
    work.every(
        INTERVAL,
        "Reconciliation with " + provider.name(),
        () -> {
          reconciliation.run(provider);
          failingSeconds.set(accounts.of(provider.name()).failingFor().toSeconds());
        });
  }

  private void noteLastWebhook(PaymentProvider provider) {
    provider.takeLastWebhook().ifPresent(at -> accounts.noteWebhook(provider.name(), at));
  }
}
