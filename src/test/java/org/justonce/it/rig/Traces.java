package org.justonce.it.rig;

import java.util.List;
import org.justonce.fixture.Rows;

/** Where a text stands that should stand nowhere. On PostgreSQL. */
public record Traces(Rows rows) {

  /** For each table a query that reads it once, and gives the columns in which the text was. */
  private static final String SEARCHES =
      """
      SELECT format(
        'SELECT unnest(array_remove(ARRAY[%s], NULL)) FROM %I, (SELECT CAST(? AS text) AS sought) s',
        string_agg(
          format(
            CASE data_type
              WHEN 'bytea' THEN 'CASE WHEN bool_or(position(convert_to(sought, ''UTF8'') IN %I) > 0) THEN %L END'
              ELSE 'CASE WHEN bool_or(position(sought IN CAST(%I AS text)) > 0) THEN %L END'
            END,
            column_name,
            table_name || '.' || column_name),
          ', '),
        table_name)
      FROM information_schema.columns
      WHERE table_schema = 'public' GROUP BY table_name ORDER BY table_name""";

  /** The columns of all tables that hold the text, or its bytes in UTF-8, anywhere in a row. */
  public List<String> columnsWith(String text) {
    return rows.run(SEARCHES).stream().flatMap(search -> rows.run(search, text).stream()).toList();
  }
}
