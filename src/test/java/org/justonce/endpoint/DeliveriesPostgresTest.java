package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.platform.OnPostgres;

@OnPostgres
class DeliveriesPostgresTest extends DeliveriesContract {

  /** As by a node that was paused in the middle of its turn. */
  @Test
  void anEndpointThatIsLockedKeepsNeitherOrdersNorOtherNodesWaiting() {
    line.in(
        db -> {
          new EndpointStore(db).lock(line.id);
          line.tell("a", 1);
          assertThat(line.claim()).isEmpty();
          return null;
        });
    assertThat(Line.bodies(line.claim())).containsExactly("a1");
  }
}
