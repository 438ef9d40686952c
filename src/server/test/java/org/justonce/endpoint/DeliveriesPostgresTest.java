package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnPostgres;

/** Runs the webhook delivery tests on PostgreSQL. */
@OnPostgres
class DeliveriesPostgresTest extends DeliveriesContract {

  /** The lock simulates a node that was paused in the middle of a delivery transaction. */
  @Test
  void anEndpointThatIsLockedKeepsNeitherOrdersNorOtherNodesWaiting() {
    webhook.commit(
        db -> {
          new EndpointStore(db).lock(webhook.endpointId);
          webhook.publish("a", 1);
          assertThat(webhook.claim()).isEmpty();
          return null;
        });
    assertThat(WebhookFixture.bodies(webhook.claim())).containsExactly("a1");
  }
}
