package org.justonce.speed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.it.rig.SentStatement;

/**
 * The transaction of an order as a script of pgbench: the statements that a server has sent, in as
 * many round trips, for a new order of any product each time.
 */
final class PgBenchScript {

  private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");
  private static final Pattern EVENT =
      Pattern.compile("INSERT INTO outbox \\(([^)]+)\\) VALUES \\(\\$(\\d+)");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d.*");
  private static final Pattern ID =
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-([0-9a-f])[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

  private final String tenant;
  private final Map<String, String> expressions = new LinkedHashMap<>();
  private final Map<String, String> constants = new LinkedHashMap<>();
  private final StringBuilder random = new StringBuilder();
  private final StringBuilder statements = new StringBuilder();

  /**
   * @param tenant of the shop
   * @param order one piece of one product
   */
  PgBenchScript(String tenant, List<SentStatement> order) {
    this.tenant = tenant;
    random.append("\\set product random(0, %d)%n".formatted(Shop.PRODUCTS - 1));
    roundTrips(order).forEach(this::add);
  }

  /** The driver keeps a BEGIN until it has something to send with it. */
  private static List<List<SentStatement>> roundTrips(List<SentStatement> order) {
    List<List<SentStatement>> trips = new ArrayList<>();
    boolean begun = false;
    for (SentStatement sent : order) {
      if (!begun && !sent.atOnce()) {
        trips.add(new ArrayList<>());
      }
      trips.get(trips.size() - 1).add(sent);
      begun = sent.sql().equals("BEGIN");
    }
    return trips;
  }

  private void add(List<SentStatement> trip) {
    if (trip.size() > 1) {
      statements.append("\\startpipeline\n");
    }
    trip.forEach(sent -> statements.append(withOwnValues(sent)).append(";\n"));
    if (trip.size() > 1) {
      statements.append("\\endpipeline\n");
    }
  }

  private String withOwnValues(SentStatement sent) {
    List<String> values = new ArrayList<>(sent.values());
    String sql = sent.sql();
    Matcher event = EVENT.matcher(sql);
    if (event.find()) {
      sql = sql.replace("claimed_by", "sent_at");
      countAsSent(List.of(event.group(1).split(", ")), Integer.parseInt(event.group(2)), values);
    }
    return PARAMETER
        .matcher(sql)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    expression(values.get(Integer.parseInt(found.group(1)) - 1))));
  }

  /** The relay of the server would have work otherwise, which is no part of the statements. */
  private static void countAsSent(List<String> columns, int firstParameter, List<String> values) {
    List<String> ofEvent = values.subList(firstParameter - 1, values.size());
    ofEvent.set(columns.indexOf("claimed_by"), ofEvent.get(columns.indexOf("created_at")));
  }

  private String expression(String value) {
    if (value == null) {
      return "NULL";
    }
    String known = expressions.get(value);
    if (known == null) {
      known = newExpression("v" + expressions.size(), value);
      expressions.put(value, known);
    }
    return known;
  }

  /** Indexes grow where the product lets them grow: ids of version 7 and times ascend. */
  private String newExpression(String name, String value) {
    Matcher id = ID.matcher(value);
    if (id.matches()) {
      random.append("\\set %s random(1, 9999999999999999)%n".formatted(name));
      return id.group(1).equals("7")
          ? "to_char(now(), 'YYYYMMDDHH24MISSUS') || lpad(:%s::text, 16, '0')".formatted(name)
          : "lpad(:%s::text, 36, '0')".formatted(name);
    }
    if (value.startsWith(tenant + "-")) {
      return "'%s-' || lpad(:product::text, 2, '0')".formatted(tenant);
    }
    constants.put(name, value);
    if (TIME.matcher(value).matches()) {
      constants.putIfAbsent("begun", value);
      return "now() + (:%s::timestamptz - :begun::timestamptz)".formatted(name);
    }
    return ":" + name;
  }

  /** What stands in the file. */
  String text() {
    return random.toString() + statements;
  }

  /** Values that are the same each time, by the names of their variables. */
  Map<String, String> constants() {
    return constants;
  }
}
