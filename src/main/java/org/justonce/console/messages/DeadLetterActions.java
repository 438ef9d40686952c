package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.justonce.admin.AuditedRedrives;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.DeadLetterFigures;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.Redrive;
import org.justonce.platform.ProblemException;

/** What operators do with dead letters in the console: send them again, or discard them. */
@Named("deadLetterActions")
@RequestScoped
public class DeadLetterActions {

  private static final int MOST_AT_ONCE = 200;
  private static final int MAX_REASON = 1024;

  @Inject private DeadLetterFigures figures;
  @Inject private DeadLettersPage page;
  @Inject private AuditedRedrives changes;

  private String reason;

  /** Sends the dead letter that the page has shown again. */
  public String redrive() {
    return act(
        queue -> {
          Redrive outcome =
              shown()
                  .map(id -> changes.redrive(queue, id, reason, ConsolePage.operator()))
                  .orElse(Redrive.UNKNOWN);
          switch (outcome) {
            case REDRIVEN -> ConsolePage.done("The message was sent again.");
            case NOT_DEAD ->
                ConsolePage.done("The message is no longer a dead letter. Nothing was sent.");
            case UNKNOWN -> ConsolePage.refused("This dead letter does not exist.");
            default -> throw new IllegalStateException(outcome.name());
          }
        });
  }

  /** Discards the dead letter that the page has shown. */
  public String discard() {
    return act(
        queue ->
            ConsolePage.done(
                shown()
                        .map(id -> changes.discard(queue, id, reason, ConsolePage.operator()))
                        .orElse(false)
                    ? "The message is discarded. The audit log leads to its text."
                    : "The broker did not deliver this message: it is gone, or in use by somebody else."));
  }

  private Optional<DeadLetterId> shown() {
    return Optional.ofNullable(page.getId()).flatMap(DeadLetterId::decode);
  }

  /** Sends the ticked ones again. */
  public String redriveChosen() {
    return forChosen(
        "Messages sent again",
        (queue, id) ->
            changes.redrive(queue, id, reason, ConsolePage.operator()) == Redrive.REDRIVEN);
  }

  /** Discards the ticked ones. */
  public String discardChosen() {
    return forChosen(
        "Messages discarded",
        (queue, id) -> changes.discard(queue, id, reason, ConsolePage.operator()));
  }

  private String forChosen(String words, BiPredicate<ConsumedQueue, DeadLetterId> action) {
    List<DeadLetterId> chosen =
        ConsolePage.chosen().stream().map(DeadLetterId::decode).flatMap(Optional::stream).toList();
    if (!ConsolePage.isSomeChosen(chosen)) {
      return null;
    }
    return act(
        queue -> {
          int done = 0;
          try {
            for (DeadLetterId id : chosen) {
              done += action.test(queue, id) ? 1 : 0;
            }
            ConsolePage.doneWith(words, done, chosen.size());
          } catch (ProblemException e) {
            ConsolePage.refused(
                "%s: %d of %d. %s".formatted(words, done, chosen.size(), e.problem().detail()));
          }
        });
  }

  /** Sends the dead letters that there are again, the oldest first. */
  public String redriveAll() {
    return act(
        queue -> {
          Redrive.OfMany done =
              changes.redriveAll(queue, MOST_AT_ONCE, reason, ConsolePage.operator());
          ConsolePage.done(
              "Messages sent again: %d.%s"
                  .formatted(done.redriven(), done.more() ? " More are left." : ""));
        });
  }

  /** Leads to the list of the queue; stays, with what was typed, when something is wrong. */
  private String act(Consumer<ConsumedQueue> action) {
    if (!ConsolePage.isReason(reason, MAX_REASON)) {
      return null;
    }
    try {
      ConsumedQueue queue = ConsumedQueues.named(page.getQueue());
      action.accept(queue);
      figures.count();
      return ConsolePage.leadTo(Address.of("dead-letters", "queue", queue.queue()));
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e.problem().detail());
      return null;
    }
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
