package org.example.stock.odd;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import org.example.stock.Journal;

/** A CDI observer that changes a new item just before the transaction commits. */
@ApplicationScoped
public class Stamp {

  void changeItemBeforeCommit(
      @Observes(during = TransactionPhase.BEFORE_COMPLETION) Journal.Added added) {
    added.item().setSecret("stamped");
  }
}
