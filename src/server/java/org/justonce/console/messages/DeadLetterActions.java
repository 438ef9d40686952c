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
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.ReasonForm;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.Redrive;
import org.justonce.platform.ProblemException;

/** The console actions that redrive (send again) or discard dead letters. */
@Named("deadLetterActions")
@RequestScoped
public class DeadLetterActions extends ReasonForm {

  private static final int BATCH_SIZE = 200;

  @Inject private DeadLetterFigures deadLetterCounts;
  @Inject private DeadLettersPage page;
  @Inject private AuditedRedrives auditedActions;

  /** Redrives the dead letter that the page shows. */
  public String redrive() {
    return runOnQueue(
        queue -> {
          Redrive outcome =
              displayedId()
                  .map(
                      id ->
                          auditedActions.redrive(
                              queue, id, getReason(), ConsolePage.operatorName()))
                  .orElse(Redrive.UNKNOWN);
          switch (outcome) {
            case REDRIVEN -> ConsolePage.showSuccess("The message was sent again.");
            case NOT_DEAD ->
                ConsolePage.showSuccess(
                    "The message is no longer a dead letter. Nothing was sent.");
            case UNKNOWN -> ConsolePage.showError("This dead letter does not exist.");
            default -> throw new IllegalStateException(outcome.name());
          }
        });
  }

  /** Discards the dead letter that the page shows. */
  public String discard() {
    return runOnQueue(
        queue ->
            ConsolePage.showSuccess(
                displayedId()
                        .map(
                            id ->
                                auditedActions.discard(
                                    queue, id, getReason(), ConsolePage.operatorName()))
                        .orElse(false)
                    ? "The message is discarded. The audit log leads to its text."
                    : "The broker did not deliver this message: it is gone, or in use by somebody else."));
  }

  private Optional<DeadLetterId> displayedId() {
    return Optional.ofNullable(page.getId()).flatMap(DeadLetterId::decode);
  }

  public String redriveSelected() {
    return applyToSelection(
        "Messages sent again",
        (queue, id) ->
            auditedActions.redrive(queue, id, getReason(), ConsolePage.operatorName())
                == Redrive.REDRIVEN);
  }

  public String discardSelected() {
    return applyToSelection(
        "Messages discarded",
        (queue, id) -> auditedActions.discard(queue, id, getReason(), ConsolePage.operatorName()));
  }

  private String applyToSelection(
      String resultLabel, BiPredicate<ConsumedQueue, DeadLetterId> action) {
    List<DeadLetterId> selection =
        ConsolePage.selectedRows().stream()
            .map(DeadLetterId::decode)
            .flatMap(Optional::stream)
            .toList();
    if (!ConsolePage.validateSelection(selection)) {
      return null;
    }
    return runOnQueue(
        queue -> {
          int successCount = 0;
          try {
            for (DeadLetterId id : selection) {
              successCount += action.test(queue, id) ? 1 : 0;
            }
            ConsolePage.showBulkResult(resultLabel, successCount, selection.size());
          } catch (ProblemException e) {
            ConsolePage.showError(
                "%s: %d of %d. %s"
                    .formatted(resultLabel, successCount, selection.size(), e.problem().detail()));
          }
        });
  }

  /** Redrives one batch of the queue's dead letters, oldest first. */
  public String redriveAll() {
    return runOnQueue(
        queue -> {
          Redrive.OfMany batch =
              auditedActions.redriveAll(queue, BATCH_SIZE, getReason(), ConsolePage.operatorName());
          ConsolePage.showSuccess(
              "Messages sent again: %d.%s"
                  .formatted(batch.redriven(), batch.more() ? " More are left." : ""));
        });
  }

  /** Runs the action and redirects to the queue's list. On an error, shows the form again. */
  private String runOnQueue(Consumer<ConsumedQueue> action) {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    try {
      ConsumedQueue queue = ConsumedQueues.named(page.getQueue());
      action.accept(queue);
      deadLetterCounts.count(); // Refreshes the cached counts.
      return ConsolePage.redirectTo(PageUrls.of("dead-letters", "queue", queue.queue()));
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e.problem().detail());
    }
  }
}
