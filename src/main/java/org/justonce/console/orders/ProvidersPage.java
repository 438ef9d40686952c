package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import org.justonce.admin.NamedOrder;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccount;
import org.justonce.provider.ProviderAccounts;
import org.justonce.provider.ProviderEvent;
import org.justonce.provider.ProviderEvents;
import org.justonce.provider.reconcile.OperatorInquiries;
import org.justonce.provider.reconcile.WorkItem;
import org.justonce.provider.reconcile.WorkItems;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The payment providers in the console: how webhooks and reconciliation stand. */
@Named("providers")
@RequestScoped
public class ProvidersPage {

  private static final int MOST_MISSED = 20;
  private static final int MOST_STUCK = 50;

  @Inject private AuditTrail audit;
  @Inject private PaymentProviders providers;
  @Inject private ProviderAccounts accounts;
  @Inject private ProviderEvents events;
  @Inject private OperatorInquiries inquiries;
  @Inject private WorkItems work;

  private List<Row> items;

  /** A configured provider. */
  public record Row(PaymentProvider provider, ProviderAccount account, WorkItems.Backlog work) {

    /** Since when the oldest item waits for a thread; null for none. */
    public Instant waitingSince() {
      return work.due() == 0 ? null : StoredInstant.now().minus(work.oldestWait());
    }

    /** As a state. */
    public String mode() {
      return provider
          .mode()
          .map(mode -> mode.equals("live") ? "LIVE" : "TEST_MODE")
          .orElse("NOT_KNOWN");
    }

    /** Of reconciliation, as a state. */
    public String state() {
      if (!provider.canBeAsked()) {
        return "WEBHOOKS_ONLY";
      }
      if (account.failure() != null) {
        return "FAILING";
      }
      return account.denied() == null ? "ENABLED" : "RESTRICTED";
    }
  }

  public List<Row> getItems() {
    if (items == null) {
      items =
          providers.all().stream()
              .map(one -> new Row(one, accounts.of(one.name()), work.backlog(one.name())))
              .toList();
    }
    return items;
  }

  /** The one that the address names; null for none. */
  public Row getOne() {
    String name = ConsolePage.request().getParameter("id");
    return getItems().stream()
        .filter(row -> row.provider().name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** The newest of its events that only polling has found. */
  public List<ProviderEvent> getMissed() {
    return getOne() == null
        ? List.of()
        : events.list(
            getOne().provider().name(), ProviderEvents.Reason.WEBHOOK_MISSED, null, MOST_MISSED);
  }

  /** The items that have failed longest. */
  public List<WorkItem> getStuck() {
    return getOne() == null ? List.of() : work.stuck(getOne().provider().name(), MOST_STUCK);
  }

  /** The order that an event names; null for none. */
  public String orderOf(ProviderEvent event) {
    return NamedOrder.in(event.body()).orElse(null);
  }

  public String checkNow() {
    if (getOne() == null) {
      return null;
    }
    String name = getOne().provider().name();
    audit.note(AuditAction.PROVIDER_CHECKED, name, null);
    inquiries.checkNow(name);
    ConsolePage.done("The provider will be asked within seconds. Reload this page for the result.");
    return ConsolePage.leadTo(Address.of("provider", "id", name));
  }
}
