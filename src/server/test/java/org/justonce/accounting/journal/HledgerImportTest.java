package org.justonce.accounting.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.admin.JournalExport;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.order.TestedOrders;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.sql.StoredInstant;

/** Imports an exported journal into hledger, with the manual's rules file. */
@Tag("landing")
class HledgerImportTest extends JournalFixture {

  @Test
  void theAccountsHaveEachDaysMoneyByValueDate() throws IOException, InterruptedException {
    String order =
        shop.services.placeOrder(
            TestedOrders.TENANT,
            "{'currency':'EUR','reference':'INV, \\'1\\'','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':123400}]}");
    transfer("stray", "INV", 500);
    correct(new Correction.WriteOff(invoice(700), true));
    webhook(
        BANK, "refunded", null, "'providerRef':'from-before','refundRef':'re','amountMinor':40");
    Instant yesterday = StoredInstant.now();
    nextDay();
    webhook(
        BANK,
        "settled",
        yesterday,
        "'providerRef':'tx','orderId':'%s','amountMinor':123400".formatted(order));
    recordRefund(paymentId("tx"), "house", "T-1", 3000L, firstDay);
    transfer("next-day", invoice(9), 9);

    JournalRange range =
        shop.services.journal.range(JournalSelection.of(days(0, 1, TenantScope.ALL)));
    Path file =
        new JournalExport(shop.services.journal).write(range, TableFormat.CSV, Locale.ENGLISH);
    try {
      assertThat(
              hledger(file, "balance", "--period", firstDay.toString(), "--output-format", "csv"))
          .map(line -> line.replace("\"", ""))
          .containsExactly(
              "account,balance",
              "assets:bank,1238.60 EUR",
              "assets:house,-30.00 EUR",
              "assets:receivable,-1211.00 EUR",
              "expenses:bad debt,7.00 EUR",
              "expenses:refunds of unknown payments,0.40 EUR",
              "liabilities:unallocated,-5.00 EUR",
              "total,0");
    } finally {
      Files.delete(file);
    }
  }

  private static List<String> hledger(Path file, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "hledger", "-f", "csv:" + file, "--rules-file", "src/docs/examples/journal.rules"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
  }
}
