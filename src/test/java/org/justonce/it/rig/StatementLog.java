package org.justonce.it.rig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.justonce.fixture.Folders;
import org.justonce.fixture.Rows;
import org.justonce.fixture.UncheckedIo;

/** What a PostgreSQL is told, transaction by transaction. */
public final class StatementLog {

  /** After the database come the transaction, and a statement or its values, with their lines. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?m)^([^=\\s]+)=([^=\\s]+)=(?:LOG:  (?:execute [^:]+|statement)|(DETAIL):  [Pp]arameters): (.*(?:\\n\\t.*)*)");

  private static final Pattern VALUE =
      Pattern.compile("\\$\\d+ = (?:NULL|'((?:[^']++|'')*+)')(?:, |$)");

  private final PostgresDatabase database;

  private StatementLog(PostgresDatabase database) {
    this.database = database;
  }

  private static Path folder() {
    return ServerFolder.ofTests().resolve("postgres-log");
  }

  /** For a PostgreSQL that is about to start; it makes one folder itself, but none above it. */
  static EmbeddedPostgres.Builder switchOn(EmbeddedPostgres.Builder builder) {
    Folders.delete(folder());
    UncheckedIo.run(() -> Files.createDirectories(folder()));
    return builder
        .setServerConfig("logging_collector", "on")
        // pg_ctl passes the value through a shell.
        .setServerConfig("log_directory", "\"" + folder() + "\"")
        .setServerConfig("log_filename", "postgres.log")
        .setServerConfig("log_line_prefix", "%d=%v=");
  }

  /** Of the sessions of a database that begin from now on. */
  public static StatementLog of(PostgresDatabase database) {
    database.rows().run("ALTER DATABASE %s SET log_statement = 'all'".formatted(database.name()));
    return new StatementLog(database);
  }

  /**
   * The statements of one transaction on a running server. The call is made until the log has them
   * all, since sessions hear only with their next statement that they are to be logged.
   *
   * @param call makes such a transaction
   * @param text stands in one of its statements
   * @param value is one of their values, and in no other transaction with the text
   */
  public static List<SentStatement> ofCall(
      PostgresDatabase database, Runnable call, String text, String value) {
    StatementLog log = new StatementLog(database);
    configure(database.rows(), "SET log_statement = 'all'");
    try {
      return await()
          .until(
              () -> {
                call.run();
                return log.whole(text, value);
              },
              Optional::isPresent)
          .orElseThrow();
    } finally {
      configure(database.rows(), "RESET log_statement");
    }
  }

  private static void configure(Rows rows, String change) {
    rows.run("ALTER SYSTEM " + change);
    rows.run("SELECT pg_reload_conf()");
  }

  private Optional<List<SentStatement>> whole(String text, String value) throws IOException {
    return transactions(written()).stream()
        .filter(sent -> sent.get(0).sql().equals("BEGIN"))
        .filter(sent -> sent.get(sent.size() - 1).sql().equals("COMMIT"))
        .filter(sent -> sent.stream().anyMatch(each -> each.sql().contains(text)))
        .filter(sent -> sent.stream().anyMatch(each -> each.values().contains(value)))
        .findFirst();
  }

  /**
   * The transactions until now in which a statement contains the text, by their begin; of each what
   * was sent at once on one line, in its order.
   */
  public List<List<String>> transactionsWith(String text) {
    return transactions(read()).stream()
        .map(StatementLog::lines)
        .filter(lines -> lines.stream().anyMatch(each -> each.contains(text)))
        .toList();
  }

  private static List<String> lines(List<SentStatement> transaction) {
    List<String> lines = new ArrayList<>();
    for (SentStatement sent : transaction) {
      if (sent.atOnce()) {
        int last = lines.size() - 1;
        lines.set(last, lines.get(last) + "; " + sent.sql());
      } else {
        lines.add(sent.sql());
      }
    }
    return lines;
  }

  private List<List<SentStatement>> transactions(String log) {
    Map<String, List<SentStatement>> transactions = new LinkedHashMap<>();
    for (MatchResult found : ENTRY.matcher(log).results().toList()) {
      if (found.group(1).equals(database.name())) {
        List<SentStatement> sent =
            transactions.computeIfAbsent(found.group(2), any -> new ArrayList<>());
        if (found.group(3) == null) {
          sent.add(statement(found.group(4)));
        } else {
          SentStatement last = sent.remove(sent.size() - 1);
          sent.add(new SentStatement(last.sql(), values(found.group(4)), last.atOnce()));
        }
      }
    }
    return List.copyOf(transactions.values());
  }

  /** The driver cuts what comes behind a semicolon off with its blank. */
  private static SentStatement statement(String logged) {
    String sql = logged.replaceAll("\\s+", " ");
    return new SentStatement(sql.strip(), List.of(), sql.startsWith(" "));
  }

  private static List<String> values(String logged) {
    List<String> values = new ArrayList<>();
    for (MatchResult value : VALUE.matcher(logged.replace("\n\t", "\n")).results().toList()) {
      values.add(value.group(1) == null ? null : value.group(1).replace("''", "'"));
    }
    return values;
  }

  /** A process of its own writes the log, in the order in which things were said. */
  private String read() {
    String last = "SELECT 'read until here " + UUID.randomUUID() + "'";
    database.rows().run(last);
    return await("the log").until(StatementLog::written, text -> text.contains(last));
  }

  /** Its end may be half a character. */
  private static String written() throws IOException {
    return new String(Files.readAllBytes(folder().resolve("postgres.log")), UTF_8);
  }
}
