package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.OnDerby;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;

/** Tests rotating the keys that encrypt webhook secrets. Runs alone, since the keys are static. */
@OnDerby
@Isolated
class SecretKeysTest {
  private static final String OLD_KEY = "A".repeat(43) + "=";
  private static final String NEW_KEY = "E".repeat(43) + "=";

  @AfterEach
  void forgetKeys() {
    SecretCipher.configure(SecretCipher.PLAIN);
  }

  /** Re-encrypts with the given keys, and returns the stored secrets and headers. */
  private static String reencrypt(WebhookFixture webhook, String keys) {
    SecretCipher.configure(keys);
    return webhook.commit(
        database -> {
          EndpointMaintenance maintenance = new EndpointMaintenance(database);
          maintenance.findIdsToReencrypt().forEach(maintenance::reencrypt);
          return database
              .read(
                  new SqlQuery<>(
                      "SELECT secrets, headers FROM webhook_endpoint WHERE id = ?",
                      row -> row.getString(1) + row.getString(2)),
                  webhook.endpointId)
              .get(0);
        });
  }

  @Test
  void secretsAndHeadersAreReencryptedWithTheFirstKeyWithoutLoss(TestDatabase testDb) {
    WebhookFixture webhook = new WebhookFixture(testDb, List.of("order.placed"));
    EndpointHeaders maxHeaders = new EndpointHeaders("Authorization:" + "x".repeat(8178));
    testDb.run(
        entities ->
            new EndpointStore(new Database(entities)).setHeaders(webhook.endpointId, maxHeaders));
    String plainText = reencrypt(webhook, "plain," + OLD_KEY);

    assertThat(reencrypt(webhook, OLD_KEY)).doesNotContain("whsec_", "Authorization");
    assertThatThrownBy(() -> reencrypt(webhook, NEW_KEY)).hasMessageContaining("lacks the key");
    assertThat(reencrypt(webhook, NEW_KEY + "," + OLD_KEY)).isEqualTo(reencrypt(webhook, NEW_KEY));
    webhook.publish("a", 1);
    assertThat(webhook.claim()).extracting(ClaimedDelivery::headers).containsExactly(maxHeaders);
    assertThat(reencrypt(webhook, "plain," + NEW_KEY)).isEqualTo(plainText).startsWith("whsec_");
  }
}
