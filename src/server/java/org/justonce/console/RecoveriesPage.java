package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.report.ReportPeriod;
import org.justonce.admin.AuditedRecoveries;
import org.justonce.admin.Reason;
import org.justonce.console.page.Concern;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ReasonForm;
import org.justonce.console.page.Times;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;

/** The console page of recoveries: database restores and failovers that may have lost commits. */
@Named("recoveries")
@RequestScoped
public class RecoveriesPage extends ReasonForm {

  @Inject private Recoveries recoveries;
  @Inject private AuditedRecoveries auditedActions;

  @Inject private JournalQueries journal;
  private List<Recovery> cachedRecoveries;

  /** Describes an unchecked recovery for the overview page. */
  static Concern concern(Recovery recovery) {
    return new Concern(
        titleOf(recovery),
        1,
        recovery.noticedAt(),
        "Orders and payments after %s may be lost. Work through the checklist. %s"
            .formatted(Times.formatExact(recovery.completeUntil()), Recovery.IF_A_COPY),
        "recoveries.xhtml",
        true);
  }

  public String title(Recovery recovery) {
    return titleOf(recovery);
  }

  private static String titleOf(Recovery recovery) {
    return switch (recovery.cause()) {
      case RESTORE -> "The database was restored";
      case FAILOVER -> "A failover may have lost commits";
    };
  }

  public List<Recovery> getAll() {
    if (cachedRecoveries == null) {
      cachedRecoveries = recoveries.list();
    }
    return cachedRecoveries;
  }

  /** Returns the newest recovery that no operator has marked as checked, or null. */
  public Recovery getOpen() {
    return getAll().stream().filter(Recovery::isUnchecked).findFirst().orElse(null);
  }

  public ReportPeriod journalDays(Recovery recovery) {
    return journal.daysToExportAgain(recovery);
  }

  public List<String> getChecklist() {
    return Recovery.CHECKLIST;
  }

  public List<String> getNotes() {
    return Recovery.NOTES;
  }

  /** Marks the recovery shown in the form as checked, even if a newer one has been detected. */
  public String markChecked() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    auditedActions
        .markChecked(
            ConsolePage.request().getParameter("recovery"),
            new Reason(getReason()),
            ConsolePage.operatorName())
        .ifPresentOrElse(
            checked -> ConsolePage.showSuccess("Marked as checked by " + checked.checkedBy() + "."),
            () -> ConsolePage.showError("This recovery does not exist. Nothing was changed."));
    return "/admin/recoveries.xhtml?faces-redirect=true";
  }
}
