package org.justonce.it.archive.campaign;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import org.justonce.metrics.Outcome;

/** The points of a first delivery, whose outcome is told inside its transaction. */
@ApplicationScoped
public class MessageKillPoints {

  void claimed(@Observes Outcome outcome) {
    pass(outcome, KillPoint.MESSAGE_AFTER_CLAIM);
  }

  void committing(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Outcome outcome) {
    pass(outcome, KillPoint.MESSAGE_BEFORE_COMMIT);
  }

  void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Outcome outcome) {
    pass(outcome, KillPoint.MESSAGE_AFTER_COMMIT);
  }

  private static void pass(Outcome outcome, KillPoint point) {
    if (outcome.layer().equals("message") && !outcome.isRepeat()) {
      point.pass();
    }
  }
}
