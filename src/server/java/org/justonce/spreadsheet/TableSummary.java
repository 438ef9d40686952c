package org.justonce.spreadsheet;

import java.util.List;
import java.util.Map;

/**
 * A summary of the table that {@link TableReader} found in a file.
 *
 * @param displayName the name of the sheet, or the encoding and separator of a CSV file; null if no
 *     table was found
 * @param headerRow the one-based row number of the header
 * @param columns the title of each column that was read, by {@link Column#key()}
 * @param labels like {@code columns}, but with the position added to a title that is not unique, as
 *     {@link TableChoices#titles()} expects
 * @param unknownColumns the labels of the columns that were ignored
 * @param textAbove the text above the header
 * @param sheets the names of the visible sheets
 * @param rows the number of non-empty rows, whether accepted or rejected
 */
public record TableSummary(
    String displayName,
    int headerRow,
    Map<String, String> columns,
    Map<String, String> labels,
    List<String> unknownColumns,
    String textAbove,
    List<String> sheets,
    int rows) {}
