package org.justonce.admin;

import static org.justonce.admin.ReconciliationExport.amount;

import jakarta.inject.Inject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.accounting.journal.JournalRange;
import org.justonce.accounting.journal.JournalSelection;
import org.justonce.accounting.journal.Position;
import org.justonce.business.BusinessTime;
import org.justonce.container.NodeSingleton;
import org.justonce.spreadsheet.TableFormat;

/** Exports journal entries as CSV or xlsx. Only one page of them is in memory at a time. */
@NodeSingleton
public record JournalExport(JournalQueries journal) {

  private static final int PAGE_SIZE = 5000;

  /** CSV has the API's field names, because programs read it. */
  private static final String CSV_TITLES =
      "id,day,bookedAt,valueDate,kind,subject,amount,writtenOff,currency,provider,providerRef,refundOrDisputeRef,orderId,orderReference,paymentId,tenant,channel,decidedBy,category";

  private static final String XLSX_TITLES =
      "Entry,Day,%s,Value date,Kind,Subject,Amount,Written off,Currency,Provider,Payment reference,Refund or dispute,Order,Order reference,Payment,Tenant,Channel,Decided by,Category";

  @Inject
  public JournalExport {}

  /**
   * Writes the range's entries to a temporary file, which the caller deletes.
   *
   * <p>Transaction: none; each page is read in one of its own.
   */
  public Path write(JournalRange range, TableFormat format, Locale language) throws IOException {
    String titles =
        format == TableFormat.CSV
            ? CSV_TITLES
            : XLSX_TITLES.formatted(BusinessTime.withZoneName("Booked"));
    return format.write(
        "Journal",
        language,
        table -> {
          table.write(List.of(titles.split(",", -1)));
          List<JournalEntry> page = journal.page(range, PAGE_SIZE);
          while (!page.isEmpty()) {
            for (JournalEntry entry : page) {
              table.write(row(entry));
            }
            page = journal.page(range.after(page.get(page.size() - 1)), PAGE_SIZE);
          }
        });
  }

  private static List<Object> row(JournalEntry entry) {
    Position position = entry.position();
    return Arrays.asList(
        entry.cursor().id(),
        entry.day(),
        BusinessTime.toExportValue(entry.bookedAt()),
        entry.valueDate(),
        entry.kind().name(),
        position.subject().name(),
        amount(BigInteger.valueOf(entry.amountMinor()), position.currency()),
        amount(BigInteger.valueOf(entry.writtenOffMinor()), position.currency()),
        position.currency(),
        position.provider(),
        position.providerRef(),
        position.reversalRef(),
        position.orderId(),
        position.orderReference(),
        position.paymentId(),
        position.tenant(),
        entry.channel(),
        entry.decidedBy(),
        entry.category().name());
  }

  /** Returns the file's name without its extension. It says whether the days are final. */
  public static String fileNameOf(JournalRange range) {
    JournalSelection days = range.selection();
    return "journal-%s-%s-%s"
        .formatted(
            days.from() == null ? "until" : days.from(),
            days.to(),
            range.isFinal() ? "final" : "provisional");
  }
}
