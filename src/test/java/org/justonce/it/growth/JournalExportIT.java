package org.justonce.it.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Postgres;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Exports a month whose entries would not fit into the server's heap. */
@Tag("proof")
@Tag("not-per-server")
class JournalExportIT {

  private static final int ENTRIES = 1_000_000;
  private static final Duration LONGEST_EXPORT = Duration.ofMinutes(15);

  private static final String GENERATE =
      """
      INSERT INTO journal_entry (id, booked_at, kind, subject, source_id, amount_minor, currency, provider,
        provider_ref, payment_id, tenant, order_id, order_reference, channel)
      SELECT id, now() - n * interval '2 seconds', 'PAYMENT', 'PAYMENT', id, 100, 'EUR', 'bank',
        'transfer-' || id, id, 'acme', id, 'INV-' || n, 'CALLBACK'
      FROM generate_series(1, %d) n, LATERAL (SELECT '00000000-0000-7000-8000-' || lpad(n::text, 12, '0') AS id) ids"""
          .formatted(ENTRIES);

  @Test
  void aMillionEntriesArePostedAndExportedWithASmallHeap(TestBed bed) throws Exception {
    try (Postgres postgres = Postgres.startCountingPages()) {
      PostgresDatabase database = postgres.create("journal");
      ServerSetup setup = ServerSetup.postgres("journal", TestArchive.product(), database);
      try (AppServer server =
          bed.start(
              setup.withJvmOptions(
                  Stream.concat(
                          setup.jvmOptions().stream(), Stream.of("-Xms256m", "-Xmx256m", "-Xmn64m"))
                      .toList()))) {
        Rows rows = database.rows();
        rows.run(
            "DO $$ BEGIN LOCK journal_head; DELETE FROM journal_day; %s; END $$"
                .formatted(GENERATE));
        await()
            .atMost(Duration.ofMinutes(20))
            .pollInterval(Duration.ofSeconds(2))
            .until(() -> rows.count("SELECT last_number FROM journal_head") == ENTRIES);

        Site app = new Site(server, rows);
        assertThat(sumOfCsv(app)).isEqualByComparingTo(BigDecimal.valueOf(ENTRIES));
        assertThat(rowsOfExcelFile(app)).isEqualTo(ENTRIES + 1);
      }
    }
  }

  private static BigDecimal sumOfCsv(Site app) throws IOException {
    byte[] file =
        app.as(Api.OPERATOR)
            .get(Api.ADMIN + "/journal")
            .header("Accept", "text/csv")
            .waitingUpTo(LONGEST_EXPORT)
            .send()
            .body();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(new ByteArrayInputStream(file), StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .skip(1)
          .map(line -> new BigDecimal(line.split(",", -1)[6]))
          .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
  }

  private static long rowsOfExcelFile(Site app) throws IOException {
    byte[] file =
        ConsolePages.of(app, Api.OPERATOR).download("journal.xhtml?format=xlsx", LONGEST_EXPORT);
    try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file));
        Stream<Row> rows = workbook.getFirstSheet().openStream()) {
      return rows.count();
    }
  }
}
