package org.example.stock.odd;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import org.example.stock.Journal;

/** Changes an item just before its transaction commits. */
@ApplicationScoped
public class Stamp {

  void stamp(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Journal.Added added) {
    added.item().setSecret("stamped");
  }
}
