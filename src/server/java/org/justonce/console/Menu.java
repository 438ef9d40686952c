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
              "Business",
              null,
              List.of(
                  entry("Overview", "home", "index"),
                  entry("Orders", "shopping-bag", "orders", "order"),
                  entry("Payments", "credit-card", "payments", "payment"),
                  entry("Refunds", "undo", "refunds", "refund"),
                  entry("Disputes", "flag", "disputes"),
                  entry("Approvals", "check-square", "approvals", "approval"),
                  entry("Accounting", "book", "statement", "journal", "money", "money-day"),
                  entry("Products", "box", "products", "product", "product-import"))),
          new Group(
              "Inbound",
              "inbox",
              List.of(
                  entry("Payment providers", null, "providers", "provider"),
                  entry("Provider events", null, "provider-events", "provider-event"),
                  entry("Idempotency keys", null, "records", "record"),
                  entry("Queues", null, "queues"),
                  entry("Messages", null, "inbox"),
                  entry("Failed messages", null, "message-failures", "closed-message"),
                  entry("Dead letters", null, "dead-letters", "dead-letter"))),
          new Group(
              "Outbound",
              "send",
              List.of(
                  entry("Events", null, "outbox", "outbox-event", "resends"),
                  entry("Webhook endpoints", null, "endpoints", "endpoint", "delivery"))),
          new Group(
              "System",
              "cog",
              List.of(
                  entry("This node", null, "node"),
                  entry("Figures by hour", null, "hours"),
                  entry("Stop orders", null, "fail-fast"),
                  entry("Recoveries", null, "recoveries"),
                  entry("API keys", null, "api-keys", "api-key"),
                  entry("Audit log", null, "audit"))));

  /**
   * A part of the menu.
   *
   * @param icon the PrimeIcons name of a group that folds; null for one that is always open
   */
  public record Group(String title, String icon, List<Entry> entries) {}

  /**
   * A menu link.
   *
   * @param icon a PrimeIcons name; null in a group that folds
   * @param pages the link's target, followed by the detail pages that belong to it
   */
  public record Entry(String label, String icon, List<String> pages) {

    /** Returns the link's target. */
    public String page() {
      return pages.get(0);
    }

    public String ariaCurrent(String currentPage) {
      return page().equals(currentPage) ? "page" : String.valueOf(pages.contains(currentPage));
    }
  }

  private static Entry entry(String label, String icon, String... pages) {
    return new Entry(label, icon, Stream.of(pages).map(page -> page + ".xhtml").toList());
  }

  /** Returns the menu without the pages that the operator may not open. */
  public List<Group> getGroups() {
    return GROUPS.stream()
        .map(
            group ->
                new Group(
                    group.title(),
                    group.icon(),
                    group.entries().stream()
                        .filter(entry -> Access.mayOpen(CurrentCaller.get(), entry.page()))
                        .toList()))
        .filter(group -> !group.entries().isEmpty())
        .toList();
  }
}
