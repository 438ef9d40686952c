package org.justonce.it.rig;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.justonce.idempotency.key.ContractingFingerprints;
import org.justonce.idempotency.key.ExpandingFingerprints;
import org.justonce.idempotency.key.OtherFingerprints;

/**
 * Releases that follow each other. Each does what a release may do while nodes of the one before
 * are at work.
 */
public enum Release {
  /**
   * As the product is, with a column that the next one does not need any more. Its migration
   * follows the last release's, and comes before those that this build adds.
   */
  LAST("84.1", "ALTER TABLE customer_order ADD COLUMN last_note VARCHAR(40);", List.of()),

  /** Adds to the schema, and understands another way to reckon fingerprints. */
  EXPANDING(
      "1000",
      """
      ALTER TABLE customer_order ADD COLUMN next_note VARCHAR(40);
      ALTER TABLE idempotency_record ADD COLUMN next_state VARCHAR(40) DEFAULT 'none' NOT NULL;
      CREATE TABLE next_thing (id VARCHAR(36) NOT NULL PRIMARY KEY);
      CREATE INDEX next_index ON outbox (created_at);
      """,
      List.of(OtherFingerprints.class, ExpandingFingerprints.class)),

  /** Takes away what nothing uses any more, and reckons fingerprints in the new way. */
  CONTRACTING(
      "1001",
      "ALTER TABLE customer_order DROP COLUMN last_note;",
      List.of(OtherFingerprints.class, ContractingFingerprints.class));

  private final String version;
  private final String migration;
  private final List<Class<?>> classes;

  Release(String version, String migration, List<Class<?>> classes) {
    this.version = version;
    this.migration = migration;
    this.classes = classes;
  }

  /** Of the schema that it brings. */
  public String version() {
    return version;
  }

  /** What it has and the product has not. */
  List<Class<?>> classes() {
    return classes;
  }

  /** Its migrations and those of the releases before it, by their files' names. */
  Map<String, String> migrations() {
    Map<String, String> all = new TreeMap<>();
    Arrays.stream(values())
        .filter(each -> each.compareTo(this) <= 0)
        .forEach(each -> all.put("V%s__next_build.sql".formatted(each.version), each.migration));
    return all;
  }
}
