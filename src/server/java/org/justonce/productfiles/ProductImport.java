package org.justonce.productfiles;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.justonce.catalogue.ProductBatchWriter;
import org.justonce.node.json.StoredJson;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** The import of one file of products. */
@Entity
@Table(name = "product_import")
public class ProductImport {

  @Id private String id;

  @Enumerated(EnumType.STRING)
  private ImportState state;

  private String actor;

  @Column(name = "dry_run")
  private int dryRun;

  @Column(name = "rows_read")
  private int rowsRead;

  @Column(name = "rows_applied")
  private int rowsApplied;

  private String report;

  @Column(name = "started_at")
  private Instant startedAt;

  @Column(name = "alive_until")
  private Instant aliveUntil;

  /** For JPA. */
  protected ProductImport() {}

  /**
   * @param actor the user who uploaded the file
   * @param dryRun whether the import stops at a preview until it is confirmed
   * @param aliveUntil when the import is given up, unless the reading node renews this lease
   */
  ProductImport(String actor, boolean dryRun, Instant aliveUntil) {
    this.id = Identifiers.next();
    this.state = ImportState.READING;
    this.actor = actor;
    this.dryRun = dryRun ? 1 : 0;
    this.report = "{}";
    this.startedAt = StoredInstant.now();
    this.aliveUntil = aliveUntil;
  }

  public String id() {
    return id;
  }

  /** Identifies this import as the origin of the product changes that it makes. */
  ProductBatchWriter.Source source() {
    return new ProductBatchWriter.Source("import-" + id, actor, startedAt);
  }

  String actor() {
    return actor;
  }

  int rowsRead() {
    return rowsRead;
  }

  boolean isDryRun() {
    return dryRun == 1;
  }

  public ImportState state() {
    return state;
  }

  public boolean isRunning() {
    return state == ImportState.READING || state == ImportState.APPLYING;
  }

  /** The API representation, including the report. */
  public JsonObject json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", id)
            .add("state", state.name())
            .add("startedAt", startedAt.toString())
            .add("rowsRead", rowsRead)
            .add("rowsApplied", rowsApplied);
    StoredJson.parseObject(report).forEach(json::add);
    return json.build();
  }

  public ImportView view() {
    return ImportView.of(rowsRead, rowsApplied, StoredJson.parseObject(report));
  }
}
