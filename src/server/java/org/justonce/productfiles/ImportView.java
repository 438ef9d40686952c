package org.justonce.productfiles;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The progress of a product import, with its stored report. The lists of problems, warnings and
 * changes are cut off; the counts are complete.
 *
 * @param columns the title of the column from which each field is read; null if no table was found
 */
public record ImportView(
    int rowsRead,
    int rowsApplied,
    int createdProducts,
    int changedProducts,
    int unchangedProducts,
    int problemCount,
    int skippedRows,
    int hiddenRows,
    List<Finding> problems,
    List<Finding> warnings,
    List<Change> changes,
    Map<String, String> columns,
    List<String> sheets,
    List<String> ignoredSheets,
    List<String> ignoredColumns) {

  /** A problem or warning. The row is 0 if the finding concerns the whole file. */
  public record Finding(int row, String column, String detail) {}

  /** The change that one row makes to a product. */
  public record Change(
      int row, String sku, boolean isNew, String currency, List<Difference> differences) {}

  /** The old and new value of a product's field; {@code from} is empty if it had no value. */
  public record Difference(String field, String from, String to) {}

  /** Reads a report that {@link ImportReport#json} wrote; missing fields count as 0 or empty. */
  static ImportView of(int rowsRead, int rowsApplied, JsonObject report) {
    return new ImportView(
        rowsRead,
        rowsApplied,
        report.getInt("made", 0),
        report.getInt("changed", 0),
        report.getInt("unchanged", 0),
        report.getInt("wrong", 0),
        report.getInt("skipped", 0),
        report.getInt("hiddenRows", 0),
        array(report, "problems").getValuesAs(ImportView::finding),
        array(report, "warnings").getValuesAs(ImportView::finding),
        array(report, "changes").getValuesAs(ImportView::change),
        report.get("columns") instanceof JsonObject titles
            ? titles.keySet().stream().collect(Collectors.toMap(field -> field, titles::getString))
            : null,
        array(report, "sheets").getValuesAs(JsonString::getString),
        array(report, "ignoredSheets").getValuesAs(JsonString::getString),
        array(report, "ignoredColumns").getValuesAs(JsonString::getString));
  }

  private static JsonArray array(JsonObject report, String field) {
    return report.getOrDefault(field, JsonValue.EMPTY_JSON_ARRAY).asJsonArray();
  }

  private static Finding finding(JsonObject json) {
    return new Finding(json.getInt("row"), json.getString("column"), json.getString("detail"));
  }

  private static Change change(JsonObject json) {
    JsonObject fields = json.getJsonObject("changes");
    return new Change(
        json.getInt("row"),
        json.getString("sku"),
        json.getBoolean("new"),
        json.getString("currency"),
        fields.keySet().stream().map(key -> difference(key, fields.getJsonObject(key))).toList());
  }

  private static Difference difference(String field, JsonObject json) {
    return new Difference(field, json.getString("from"), json.getString("to"));
  }
}
