package org.example.bookshop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.YearMonth;
import org.justonce.idempotency.Once;

/** Issues one invoice for each customer and month, whoever asks, and however often. */
@ApplicationScoped
public class Invoices {

  /** What every caller for that customer and month gets. */
  public record Invoice(long number, String customer) {}

  @Inject Ledger ledger;
  @Inject Once once;

  public Invoice issue(String customer, YearMonth month) {
    return once.call(
        "invoices",
        month + "/" + customer,
        Duration.ofDays(400),
        Invoice.class,
        () -> new Invoice(ledger.add(customer, "invoiced " + month), customer));
  }
}
