/**
 * Reads and writes CSV and xlsx files row by row, without knowing what the rows mean. The entry
 * points are {@link org.justonce.spreadsheet.TableReader} and {@link
 * org.justonce.spreadsheet.TableWriter}. Uses {@code platform} only.
 */
package org.justonce.spreadsheet;
