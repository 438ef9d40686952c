package org.justonce.productfiles;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductChange;
import org.justonce.catalogue.StockLevel;
import org.justonce.spreadsheet.ReadTable;
import org.justonce.spreadsheet.TableProblem;

/** What a file would change, and what is wrong with it, row by row; only the first ones of each. */
final class ImportReport {

  private static final int MOST = 100;

  private final List<TableProblem> problems = new ArrayList<>();
  private final JsonArrayBuilder changes = JSON.createArrayBuilder();
  private final JsonArrayBuilder warnings = JSON.createArrayBuilder();
  private final Map<String, Integer> warned = new HashMap<>();
  private int wrong;
  private int made;
  private int changed;
  private int unchanged;
  private ReadTable table;

  void found(ReadTable read) {
    table = read;
  }

  void refuse(TableProblem problem) {
    wrong++;
    if (problems.size() < MOST) {
      problems.add(problem);
    }
  }

  /** Notes what does not stop the import. Many of one code hide none of another. */
  void warn(int row, String column, String code, String detail) {
    if (warned.merge(code, 1, Integer::sum) <= MOST) {
      warnings.add(
          JSON.createObjectBuilder()
              .add("row", row)
              .add("column", column)
              .add("code", code)
              .add("detail", detail));
    }
  }

  void warn(TableProblem warning) {
    warn(warning.row(), warning.column(), code(warning), warning.detail());
  }

  boolean makesProducts() {
    return made > 0;
  }

  boolean isRight() {
    return wrong == 0;
  }

  /**
   * Notes what a row changes.
   *
   * @param known the product; null when it is new
   * @return whether it changes anything
   */
  boolean add(ProductLine line, Product known, StockLevel level) {
    ProductChange wanted = line.product();
    JsonObjectBuilder differences = JSON.createObjectBuilder();
    boolean differs = known == null;
    differs |= differ(differences, "name", known == null ? null : known.name(), wanted.name());
    differs |=
        differ(
            differences,
            "priceMinor",
            known == null ? null : known.priceMinor(),
            wanted.priceMinor());
    differs |=
        differ(
            differences,
            "available",
            level.available(),
            wanted.count() == null ? null : level.available() + wanted.count().units());
    differs |=
        differ(
            differences, "trackStock", known == null || known.tracksStock(), wanted.trackStock());
    differs |= differ(differences, "withdrawn", isWithdrawn(known), wanted.withdrawn());
    if (!differs) {
      unchanged++;
      return false;
    }
    if (made + changed < MOST) {
      changes.add(
          JSON.createObjectBuilder()
              .add("row", line.row())
              .add("sku", wanted.sku())
              .add("new", known == null)
              .add("currency", wanted.currency())
              .add("changes", differences));
    }
    if (known == null) {
      made++;
    } else {
      changed++;
    }
    return true;
  }

  private static Boolean isWithdrawn(Product known) {
    return known != null && known.isWithdrawn();
  }

  private static boolean differ(
      JsonObjectBuilder differences, String member, Object before, Object after) {
    if (after == null || Objects.equals(before, after)) {
      return false;
    }
    differences.add(
        member, JSON.createObjectBuilder().add("from", text(before)).add("to", text(after)));
    return true;
  }

  private static String text(Object value) {
    return value == null ? "" : value.toString();
  }

  JsonObject json() {
    JsonArrayBuilder refused = JSON.createArrayBuilder();
    problems.forEach(problem -> refused.add(json(problem)));
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("made", made)
            .add("changed", changed)
            .add("unchanged", unchanged)
            .add("wrong", wrong)
            .add("problems", refused)
            .add("changes", changes)
            .add("skipped", warned.getOrDefault("skipped", 0))
            .add("hiddenRows", warned.getOrDefault("hidden-row", 0))
            .add("warnings", warnings);
    if (table != null) {
      json.add(
              "ignoredSheets",
              JSON.createArrayBuilder(
                  table.sheets().stream().filter(sheet -> !sheet.equals(table.place())).toList()))
          .add("sheets", JSON.createArrayBuilder(table.sheets()));
    }
    if (table != null && table.place() != null) {
      json.add("place", table.place())
          .add("headerRow", table.headerRow())
          .add("columns", JSON.createObjectBuilder(table.labels()))
          .add("ignoredColumns", JSON.createArrayBuilder(table.unknownColumns()));
    }
    return json.build();
  }

  private static JsonObjectBuilder json(TableProblem problem) {
    return JSON.createObjectBuilder()
        .add("row", problem.row())
        .add("column", problem.column())
        .add("code", code(problem))
        .add("detail", problem.detail());
  }

  private static String code(TableProblem problem) {
    return problem.code().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
