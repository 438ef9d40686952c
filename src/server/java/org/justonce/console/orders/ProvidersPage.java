package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import org.justonce.admin.EventOrderId;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccount;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderEvent;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.reconcile.OnDemandLookups;
import org.justonce.provider.reconcile.WorkItem;
import org.justonce.provider.reconcile.WorkItemStore;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.sql.StoredInstant;

/** The console's pages of payment providers, with their webhook and polling status. */
@Named("providers")
@RequestScoped
public class ProvidersPage {

  private static final int MAX_MISSED_WEBHOOKS = 20;
  private static final int MAX_STUCK_WORK_ITEMS = 50;

  @Inject private AuditTrail audit;
  @Inject private PaymentProviders providers;
  @Inject private ProviderAccountStore accounts;
  @Inject private ProviderEventStore events;
  @Inject private OnDemandLookups providerLookups;
  @Inject private WorkItemStore work;

  private List<Row> items;

  /** A provider, with its backlog of work items: queued lookups, captures and refunds. */
  public record Row(PaymentProvider provider, ProviderAccount account, WorkItemStore.Backlog work) {

    /** Returns when the oldest waiting work item became due, or null if none is waiting. */
    public Instant waitingSince() {
      return work.due() == 0 ? null : StoredInstant.now().minus(work.oldestWait());
    }

    /** Returns the status code to display for the account's mode, live or test. */
    public String mode() {
      return provider
          .mode()
          .map(mode -> mode.equals("live") ? "LIVE" : "TEST_MODE")
          .orElse("NOT_KNOWN");
    }

    /** Returns the status code to display for the polling of this provider. */
    public String state() {
      if (!provider.canBeAsked()) {
        return "WEBHOOKS_ONLY";
      }
      if (account.failure() != null) {
        return "FAILING";
      }
      return account.missingPermissions() == null ? "ENABLED" : "RESTRICTED";
    }
  }

  public List<Row> getItems() {
    if (items == null) {
      items =
          providers.all().stream()
              .map(one -> new Row(one, accounts.findOrCreate(one.name()), work.backlog(one.name())))
              .toList();
    }
    return items;
  }

  /** Returns the provider in the {@code id} parameter, or null. */
  public Row getSelected() {
    String name = ConsolePage.request().getParameter("id");
    return getItems().stream()
        .filter(row -> row.provider().name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Returns the newest events that polling found because their webhook never arrived. */
  public List<ProviderEvent> getMissedWebhooks() {
    Row row = getSelected();
    return row == null
        ? List.of()
        : events.list(
            row.provider().name(),
            ProviderEventStore.Reason.WEBHOOK_MISSED,
            null,
            MAX_MISSED_WEBHOOKS);
  }

  /** Returns the provider's work items that have been failing the longest. */
  public List<WorkItem> getStuckWorkItems() {
    Row row = getSelected();
    return row == null ? List.of() : work.stuckItems(row.provider().name(), MAX_STUCK_WORK_ITEMS);
  }

  /** Returns the order id in the event's body, or null. */
  public String orderOf(ProviderEvent event) {
    return EventOrderId.extract(event.body()).orElse(null);
  }

  public String pollNow() {
    if (getSelected() == null) {
      return null;
    }
    String name = getSelected().provider().name();
    audit.record(AuditAction.PROVIDER_CHECKED, name, null);
    providerLookups.checkNow(name);
    ConsolePage.showSuccess(
        "The provider will be asked within seconds. Reload this page for the result.");
    return ConsolePage.redirectTo(PageUrls.of("provider", "id", name));
  }
}
