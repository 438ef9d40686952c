package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;
import org.justonce.accounting.journal.EntryCategory;
import org.justonce.accounting.journal.EntryKind;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.journal.JournalRange;
import org.justonce.accounting.journal.JournalSelection;
import org.justonce.admin.JournalExport;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.spreadsheet.TableFormat;

/** The console's list of journal entries. */
@Named("journal")
@RequestScoped
public class JournalPage extends PagedList<JournalEntry> {

  @Inject private JournalQueries journal;
  @Inject private JournalExport exports;

  private JournalRange range;

  /** Loads a page of the list, or sends all of it as a file if the URL asks for one. */
  public void load() throws IOException {
    loadPage(
        limit -> {
          range =
              journal.range(JournalSelection.read(PageParameters::text, PageParameters.tenant()));
          return journal.page(range, limit);
        },
        last -> last.cursor().encode());
    Optional<TableFormat> format = PageParameters.exportFormat();
    if (format.isPresent() && range != null) {
      ConsolePage.trySendFile(
          () -> exports.write(range, format.get(), ConsolePage.language()),
          format.get(),
          JournalExport.fileNameOf(range));
    }
  }

  /** Returns null if the URL's parameters were rejected. */
  public JournalRange getRange() {
    return range;
  }

  public EntryKind[] getKinds() {
    return EntryKind.values();
  }

  public EntryCategory[] getCategories() {
    return EntryCategory.values();
  }

  /** This differs from the entry's day only after a change of the time zone. */
  public LocalDate localDayOf(JournalEntry entry) {
    return BusinessTime.dayOf(entry.bookedAt());
  }

  /** Says in words what an entry records. */
  public String describe(JournalEntry entry) {
    EntryKind subject = entry.position().subject();
    String noun = new Labels().of(subject);
    if (entry.category() == EntryCategory.NOT_CAPTURED && entry.writtenOffMinor() > 0) {
      return "Not captured";
    }
    return switch (entry.kind()) {
      case WRITE_OFF -> entry.writtenOffMinor() > 0 ? "Write-off" : "Write-off taken back";
      case REVERSAL -> noun + " reversed";
      case ALLOCATION ->
          noun
              + ((entry.amountMinor() > 0) == (subject == EntryKind.PAYMENT)
                  ? " moved in"
                  : " moved out");
      default -> noun;
    };
  }
}
