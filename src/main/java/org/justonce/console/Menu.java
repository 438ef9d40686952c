package org.justonce.console;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.security.CurrentCaller;

/** The console's navigation menu. */
@Named("menu")
@ApplicationScoped
public class Menu {

  private static final List<Group> GROUPS =
      List.of(
          new Group(
              "Today", List.of(entry("Overview", "index"), entry("Figures by hour", "hours"))),
          new Group(
              "Business",
              List.of(
                  entry("Orders", "orders", "order"),
                  entry("Payments", "payments", "payment"),
                  entry("Refunds", "refunds", "refund"),
                  entry("Approvals", "approvals", "approval"),
                  entry("Disputes", "disputes"),
                  entry("Statement", "statement"),
                  entry("Journal", "journal"),
                  entry("Daily totals", "money", "money-day"),
                  entry("Products", "products", "product", "product-import"))),
          new Group(
              "Inbound",
              List.of(
                  entry("Idempotency keys", "records", "record"),
                  entry("Queues", "queues"),
                  entry("Messages", "inbox"),
                  entry("Failed messages", "message-failures", "closed-message"),
                  entry("Dead letters", "dead-letters", "dead-letter"),
                  entry("Payment providers", "providers", "provider"),
                  entry("Provider events", "provider-events", "provider-event"))),
          new Group(
              "Outbound",
              List.of(
                  entry("Events", "outbox", "outbox-event", "resends"),
                  entry("Webhook endpoints", "endpoints", "endpoint", "delivery"))),
          new Group(
              "System",
              List.of(
                  entry("This node", "node"),
                  entry("Stop orders", "fail-fast"),
                  entry("Recoveries", "recoveries"),
                  entry("API keys", "api-keys", "api-key"),
                  entry("Audit log", "audit"))));

  public record Group(String title, List<Entry> entries) {}

  /**
   * A menu link.
   *
   * @param pages the link's target, followed by the detail pages that belong to it
   */
  public record Entry(String label, List<String> pages) {

    /** Returns the link's target. */
    public String page() {
      return pages.get(0);
    }

    public String ariaCurrent(String currentPage) {
      return page().equals(currentPage) ? "page" : String.valueOf(pages.contains(currentPage));
    }
  }

  private static Entry entry(String label, String... pages) {
    return new Entry(label, Stream.of(pages).map(page -> page + ".xhtml").toList());
  }

  /** Returns the menu without the pages that the operator may not open. */
  public List<Group> getGroups() {
    return GROUPS.stream()
        .map(
            group ->
                new Group(
                    group.title(),
                    group.entries().stream()
                        .filter(entry -> Access.mayOpen(CurrentCaller.get(), entry.page()))
                        .toList()))
        .filter(group -> !group.entries().isEmpty())
        .toList();
  }
}
