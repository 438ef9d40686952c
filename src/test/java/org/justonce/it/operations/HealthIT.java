package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.File;
import java.util.Arrays;
import java.util.Comparator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** What a platform is told that starts, watches and replaces nodes; nobody has to log in. */
@Tag("landing")
class HealthIT {

  private final TestBed bed;
  private final Site site;

  HealthIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onPostgres();
  }

  @Test
  void aNodeHasStartedWithTheSchemaThatItNeeds() {
    for (Site each : new Site[] {site, bed.onDerby()}) {
      JsonObject schema = check(health(each, "started", 200), "schema");
      assertThat(schema.getString("status")).isEqualTo("UP");
      assertThat(schema.getJsonObject("data").getString("version")).isEqualTo(newestMigration());
    }
  }

  private static String newestMigration() {
    return Arrays.stream(new File("sql/migration").list((folder, name) -> name.endsWith(".sql")))
        .map(name -> name.replaceAll("V(\\d+)__.*", "$1"))
        .max(Comparator.comparingInt(Integer::parseInt))
        .orElseThrow();
  }

  @Test
  void aNodeIsReadyWithItsDatabaseItsSchemaAndWhateverItsBrokerDoes() {
    for (Site each : new Site[] {site, bed.onDerby()}) {
      JsonObject ready = health(each, "ready", 200);
      assertThat(ready.getString("status")).isEqualTo("UP");
      assertThat(check(ready, "database").getString("status")).isEqualTo("UP");
      assertThat(check(ready, "broker").getString("status")).isEqualTo("UP");
      JsonObject schema = check(ready, "schema").getJsonObject("data");
      assertThat(schema.getString("applied")).isEqualTo(schema.getString("needed"));
    }
  }

  @Test
  void aNodeIsAliveAsLongAsItAnswers() {
    assertThat(health(site, "live", 200).getString("status")).isEqualTo("UP");
  }

  @Test
  void aNodeIsNotReadyForAnEarlierSchemaAndReadyForALaterOne() {
    String newest = newestMigration();
    try {
      rename(newest, "9.9");
      JsonObject schema = check(health(site, "ready", 503), "schema");
      assertThat(schema.getString("status")).isEqualTo("DOWN");
      assertThat(schema.getJsonObject("data").getString("applied")).isEqualTo("9.9");
      assertThat(schema.getJsonObject("data").getString("needed")).isEqualTo(newest);
      assertThat(health(site, "started", 200).getString("status")).isEqualTo("UP");
      rename("9.9", "100");
      health(site, "ready", 200);
      rename("100", newest);
    } finally {
      rename("9.9", newest);
      rename("100", newest);
    }
    health(site, "ready", 200);
  }

  private void rename(String version, String other) {
    site.rows().run("UPDATE schema_history SET version = ? WHERE version = ?", other, version);
  }

  private static JsonObject health(Site site, String of, int status) {
    return site.as(null).get("/health/" + of).send().assertStatus(status).json();
  }

  private static JsonObject check(JsonObject health, String name) {
    return health.getJsonArray("checks").getValuesAs(JsonObject.class).stream()
        .filter(check -> check.getString("name").equals(name))
        .findAny()
        .orElseThrow();
  }
}
