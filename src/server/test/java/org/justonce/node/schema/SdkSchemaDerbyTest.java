package org.justonce.node.schema;

import java.util.List;
import java.util.Locale;
import org.justonce.fixture.OnDerby;

@OnDerby
class SdkSchemaDerbyTest extends SdkSchemaContract {

  @Override
  String kind() {
    return "derby";
  }

  @Override
  String inCatalog(String table) {
    return table.toUpperCase(Locale.ROOT);
  }

  /**
   * Derby's own names, of what was given none, are left out: they differ each time. So is the index
   * of events by time, since the library's event ids grow with time.
   */
  @Override
  List<String> queries() {
    return List.of(
        """
        SELECT c.COLUMNNAME, c.COLUMNDATATYPE, c.COLUMNDEFAULT
        FROM SYS.SYSCOLUMNS c JOIN SYS.SYSTABLES t ON t.TABLEID = c.REFERENCEID
        WHERE t.TABLENAME = ?""",
        """
        SELECT c.TYPE, CASE WHEN c.CONSTRAINTNAME LIKE 'SQL%' THEN '' ELSE c.CONSTRAINTNAME END,
          d.CHECKDEFINITION
        FROM SYS.SYSCONSTRAINTS c
          JOIN SYS.SYSTABLES t ON t.TABLEID = c.TABLEID
          LEFT JOIN SYS.SYSCHECKS d ON d.CONSTRAINTID = c.CONSTRAINTID
        WHERE t.TABLENAME = ?""",
        """
        SELECT CASE WHEN i.CONGLOMERATENAME LIKE 'SQL%' THEN '' ELSE i.CONGLOMERATENAME END,
          i.DESCRIPTOR
        FROM SYS.SYSCONGLOMERATES i JOIN SYS.SYSTABLES t ON t.TABLEID = i.TABLEID
        WHERE i.ISINDEX AND t.TABLENAME = ? AND i.CONGLOMERATENAME <> 'OUTBOX_CREATED'""");
  }
}
