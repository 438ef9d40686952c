package org.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.testing.InMemory;
import org.justonce.testing.RecordingOutbox;
import org.justonce.testing.TestMessages;

/** Tests the shop without a server. */
class BookshopTest {

  private final List<String> lines = new ArrayList<>();

  private final Ledger ledger =
      new Ledger() {
        @Override
        public long add(String customer, String text) {
          lines.add(customer + " " + text);
          return lines.size();
        }
      };

  @Test
  void aBookIsShippedOnceAlthoughItsMessageComesTwice() {
    RecordingOutbox outbox = new RecordingOutbox();
    OrderResource orders = new OrderResource();
    orders.ledger = ledger;
    orders.outbox = outbox;
    orders.shipments = TestMessages.queue("bookshop.shipments");
    ShipmentListener listener = new ShipmentListener();
    listener.ledger = ledger;
    listener.receiver = InMemory.receiver();

    orders.order("ann", "Emma");
    outbox.sent().forEach(listener::onMessage);
    outbox.sent().forEach(listener::onMessage);

    assertThat(lines).containsExactly("ann ordered Emma", "ann shipped Emma");
  }

  @Test
  void aMonthHasOneInvoice() {
    Invoices invoices = new Invoices();
    invoices.ledger = ledger;
    invoices.once = InMemory.once();
    YearMonth january = YearMonth.of(2027, 1);

    assertThat(invoices.issue("ann", january)).isEqualTo(invoices.issue("ann", january));
    assertThat(lines).containsExactly("ann invoiced 2027-01");
  }
}
