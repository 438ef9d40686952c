package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.justonce.platform.Database;
import org.justonce.platform.OnDerby;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.TestDatabase;

/** The keys are those of the whole JVM. */
@OnDerby
@Isolated
class SecretKeysTest {
  private static final String OLD = "A".repeat(43) + "=";
  private static final String NEW = "E".repeat(43) + "=";

  @AfterEach
  void forgetKeys() {
    SecretKeys.configure(SecretKeys.PLAIN);
  }

  /** Returns what is stored then. */
  private static String resealed(Line line, String keys) {
    SecretKeys.configure(keys);
    return line.in(
        database -> {
          Upkeep upkeep = new Upkeep(database);
          upkeep.findIdsToReencrypt().forEach(upkeep::reencrypt);
          return database
              .read(
                  new SqlQuery<>(
                      "SELECT secrets, headers FROM webhook_endpoint WHERE id = ?",
                      row -> row.getString(1) + row.getString(2)),
                  line.id)
              .get(0);
        });
  }

  @Test
  void secretsAndHeadersFollowTheFirstKeyAndStayWhole(TestDatabase rows) {
    Line line = new Line(rows, List.of("order.placed"));
    EndpointHeaders longest = new EndpointHeaders("Authorization:" + "x".repeat(8178));
    rows.run(entities -> new EndpointStore(new Database(entities)).setHeaders(line.id, longest));
    String clear = resealed(line, "plain," + OLD);

    assertThat(resealed(line, OLD)).doesNotContain("whsec_", "Authorization");
    assertThatThrownBy(() -> resealed(line, NEW)).hasMessageContaining("lacks the key");
    assertThat(resealed(line, NEW + "," + OLD)).isEqualTo(resealed(line, NEW));
    line.tell("a", 1);
    assertThat(line.claim()).extracting(ClaimedDelivery::headers).containsExactly(longest);
    assertThat(resealed(line, "plain," + NEW)).isEqualTo(clear).startsWith("whsec_");
  }
}
