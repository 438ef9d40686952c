package org.justonce.productfiles;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.ProductChange;
import org.justonce.catalogue.StockLevel;
import org.justonce.spreadsheet.TableProblem;
import org.justonce.spreadsheet.TableSummary;

/** Counts the changes, errors and warnings of a product import, and lists the first 100 of each. */
final class ImportReport {

  private static final int MAX_LISTED = 100;

  private final List<JsonObject> problems = new ArrayList<>();
  private final JsonArrayBuilder changes = JSON.createArrayBuilder();
  private final JsonArrayBuilder warnings = JSON.createArrayBuilder();
  private final Map<String, Integer> warningCounts = new HashMap<>();
  private final Set<String> ignoredColumns = new LinkedHashSet<>();
  private int problemCount;
  private int createdCount;
  private int changedCount;
  private int unchangedCount;
  private TableSummary table;

  void setTable(TableSummary summary) {
    table = summary;
    ignoredColumns.addAll(summary.unknownColumns());
  }

  void markAsRead(String columnLabel) {
    ignoredColumns.remove(columnLabel);
  }

  void addProblem(TableProblem problem) {
    problemCount++;
    if (problems.size() < MAX_LISTED) {
      problems.add(entry(problem.row(), problem.column(), code(problem), problem.detail()));
    }
  }

  /** Adds a warning. The limit applies per code, so frequent warnings do not hide rare ones. */
  void warn(int row, String column, String code, String detail) {
    if (warningCounts.merge(code, 1, Integer::sum) <= MAX_LISTED) {
      warnings.add(entry(row, column, code, detail));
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
    boolean isNew = existing == null;
    Long available = change.count() == null ? null : level.available() + change.count().delta();
    JsonObjectBuilder diff = JSON.createObjectBuilder();
    addIfDifferent(diff, "name", isNew ? null : existing.name(), change.name());
    addIfDifferent(diff, "priceMinor", isNew ? null : existing.priceMinor(), change.priceMinor());
    addIfDifferent(diff, "available", level.available(), available);
    addIfDifferent(diff, "trackStock", isNew || existing.tracksStock(), change.trackStock());
    addIfDifferent(diff, "withdrawn", !isNew && existing.isWithdrawn(), change.withdrawn());
    JsonObject differences = diff.build();
    if (!isNew && differences.isEmpty()) {
      unchangedCount++;
      return false;
    }
    if (createdCount + changedCount < MAX_LISTED) {
      changes.add(
          JSON.createObjectBuilder()
              .add("row", line.row())
              .add("sku", change.sku())
              .add("new", isNew)
              .add("currency", change.currency())
              .add("changes", differences));
    }
    if (isNew) {
      createdCount++;
    } else {
      changedCount++;
    }
    return true;
  }

  private static void addIfDifferent(
      JsonObjectBuilder diff, String field, Object before, Object after) {
    if (after != null && !after.equals(before)) {
      String from = Objects.toString(before, "");
      diff.add(field, JSON.createObjectBuilder().add("from", from).add("to", after.toString()));
    }
  }

  JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("made", createdCount)
            .add("changed", changedCount)
            .add("unchanged", unchangedCount)
            .add("wrong", problemCount)
            .add("problems", JSON.createArrayBuilder(problems))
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
          .add("ignoredColumns", JSON.createArrayBuilder(ignoredColumns));
    }
    return json.build();
  }

  private static JsonObject entry(int row, String column, String code, String detail) {
    return JSON.createObjectBuilder()
        .add("row", row)
        .add("column", column)
        .add("code", code)
        .add("detail", detail)
        .build();
  }

  private static String code(TableProblem problem) {
    return problem.code().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
