package org.justonce.spreadsheet;

import java.util.List;
import java.util.Map;

/**
 * What was found in a file.
 *
 * @param place for people: the name of the sheet, or how the text of a CSV file was understood;
 *     null if no table was found
 * @param headerRow as in {@link TableProblem#row()}
 * @param columns by {@link Column#key()}, the titles of the columns that were taken
 * @param labels the same as {@link TableChoices#titles()} takes them: with its position where a
 *     title is not unique
 * @param unknownColumns the labels of the columns that were ignored
 * @param above the text above the header
 * @param sheets all that people see
 * @param rows how many were accepted or refused; empty ones do not count
 */
public record ReadTable(
    String place,
    int headerRow,
    Map<String, String> columns,
    Map<String, String> labels,
    List<String> unknownColumns,
    String above,
    List<String> sheets,
    int rows) {}
