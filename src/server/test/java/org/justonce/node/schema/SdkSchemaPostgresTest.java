package org.justonce.node.schema;

import java.util.List;
import org.justonce.fixture.OnPostgres;

@OnPostgres
class SdkSchemaPostgresTest extends SdkSchemaContract {

  @Override
  String kind() {
    return "postgresql";
  }

  @Override
  String inCatalog(String table) {
    return table;
  }

  @Override
  List<String> queries() {
    return List.of(
        """
        SELECT a.attname, format_type(a.atttypid, a.atttypmod), a.attnotnull,
          pg_get_expr(d.adbin, d.adrelid)
        FROM pg_attribute a
          JOIN pg_class t ON t.oid = a.attrelid
          LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
        WHERE t.relname = ? AND a.attnum > 0 AND NOT a.attisdropped""",
        """
        SELECT c.conname, pg_get_constraintdef(c.oid)
        FROM pg_constraint c JOIN pg_class t ON t.oid = c.conrelid
        WHERE t.relname = ?""",
        // only the application has orders, whose metadata it erases; the library's event ids grow
        // with time
        "SELECT indexdef FROM pg_indexes WHERE tablename = ? AND indexname NOT IN ('idempotency_record_metadata', 'outbox_created')");
  }
}
