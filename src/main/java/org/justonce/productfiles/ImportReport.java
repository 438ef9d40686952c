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
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableSummary;

/** The changes, problems and warnings of an import. All are counted; only the first are listed. */
final class ImportReport {

  private static final int MAX_LISTED = 100;

  private final List<TableProblem> problems = new ArrayList<>();
  private final JsonArrayBuilder changes = JSON.createArrayBuilder();
  private final JsonArrayBuilder warnings = JSON.createArrayBuilder();
  private final Map<String, Integer> warningCounts = new HashMap<>();
  private int problemCount;
  private int createdCount;
  private int changedCount;
  private int unchangedCount;
  private TableSummary table;

  void setTable(TableSummary summary) {
    table = summary;
  }

  void addProblem(TableProblem problem) {
    problemCount++;
    if (problems.size() < MAX_LISTED) {
      problems.add(problem);
    }
  }

  /** Adds a warning. The limit applies per code, so frequent warnings do not hide rare ones. */
  void warn(int row, String column, String code, String detail) {
    if (warningCounts.merge(code, 1, Integer::sum) <= MAX_LISTED) {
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

  boolean createsProducts() {
    return createdCount > 0;
  }

  boolean isValid() {
    return problemCount == 0;
  }

  /**
   * Records how a row would change its product.
   *
   * @param existing the product; null when it is new
   * @return whether the row changes anything
   */
  boolean addRow(ProductLine line, Product existing, StockLevel level) {
    ProductChange change = line.product();
    JsonObjectBuilder differences = JSON.createObjectBuilder();
    boolean differs = existing == null;
    differs |=
        addIfDifferent(
            differences, "name", existing == null ? null : existing.name(), change.name());
    differs |=
        addIfDifferent(
            differences,
            "priceMinor",
            existing == null ? null : existing.priceMinor(),
            change.priceMinor());
    differs |=
        addIfDifferent(
            differences,
            "available",
            level.available(),
            change.count() == null ? null : level.available() + change.count().delta());
    differs |=
        addIfDifferent(
            differences,
            "trackStock",
            existing == null || existing.tracksStock(),
            change.trackStock());
    differs |= addIfDifferent(differences, "withdrawn", isWithdrawn(existing), change.withdrawn());
    if (!differs) {
      unchangedCount++;
      return false;
    }
    if (createdCount + changedCount < MAX_LISTED) {
      changes.add(
          JSON.createObjectBuilder()
              .add("row", line.row())
              .add("sku", change.sku())
              .add("new", existing == null)
              .add("currency", change.currency())
              .add("changes", differences));
    }
    if (existing == null) {
      createdCount++;
    } else {
      changedCount++;
    }
    return true;
  }

  private static Boolean isWithdrawn(Product existing) {
    return existing != null && existing.isWithdrawn();
  }

  private static boolean addIfDifferent(
      JsonObjectBuilder differences, String field, Object before, Object after) {
    if (after == null || Objects.equals(before, after)) {
      return false;
    }
    differences.add(
        field, JSON.createObjectBuilder().add("from", text(before)).add("to", text(after)));
    return true;
  }

  private static String text(Object value) {
    return value == null ? "" : value.toString();
  }

  JsonObject json() {
    JsonArrayBuilder problemArray = JSON.createArrayBuilder();
    problems.forEach(problem -> problemArray.add(json(problem)));
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("made", createdCount)
            .add("changed", changedCount)
            .add("unchanged", unchangedCount)
            .add("wrong", problemCount)
            .add("problems", problemArray)
            .add("changes", changes)
            .add("skipped", warningCounts.getOrDefault("skipped", 0))
            .add("hiddenRows", warningCounts.getOrDefault("hidden-row", 0))
            .add("warnings", warnings);
    if (table != null) {
      json.add(
              "ignoredSheets",
              JSON.createArrayBuilder(
                  table.sheets().stream()
                      .filter(sheet -> !sheet.equals(table.displayName()))
                      .toList()))
          .add("sheets", JSON.createArrayBuilder(table.sheets()));
    }
    if (table != null && table.displayName() != null) {
      json.add("place", table.displayName())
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
