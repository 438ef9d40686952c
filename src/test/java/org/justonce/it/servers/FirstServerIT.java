package org.justonce.it.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.ClassArchive;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * The first server of a whole run, with everything embedded. It purges, ends as it should, and
 * leaves its classes to the others, which then start sooner.
 */
@OwnServers
@Order(RunOrder.FIRST)
@Tag("first")
@OnLibertyOnly("its archive of classes")
@Tag("landing")
class FirstServerIT {

  private static final int EXPIRED = 30;

  private final Site site;

  FirstServerIT(TestBed bed) {
    this.site =
        Site.onDerby(
            bed.start(
                ServerSetup.derby("first-server", bed.testArchive())
                    .archivingClasses(ClassArchive.unfinished())
                    .with("justonce.idempotency.purge-interval", "PT0.2S")
                    .with("justonce.idempotency.purge-batch", "10")));
  }

  @AfterEach
  void end() {
    site.server().close();
  }

  @Test
  void expiredRecordsVanishByThemselvesLiveKeysReplayAndTheServerStopsCleanly() {
    for (int i = 0; i < EXPIRED; i++) {
      order("expires-" + i);
    }
    String kept = order("kept").text();
    site.rows()
        .run(
            """
            UPDATE idempotency_record SET expires_at = created_at
            WHERE idempotency_key LIKE 'expires-%'""");
    await().until(() -> site.rows().count("SELECT count(*) FROM idempotency_record") == 1);

    Answer replay = order("kept");
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.text()).isEqualTo(kept);
    assertThat(site.rows().count("SELECT count(*) FROM customer_order")).isEqualTo(EXPIRED + 1);

    ClassArchive.leave(site.server());
    assertThat(site.server().log())
        .contains("CWWKE0036I")
        .doesNotContain("Purge of expired keys failed", "Background work did not stop");
    assertThat(ClassArchive.read()).isNotEmpty();
  }

  private Answer order(String key) {
    return site.acme().order(TestArchive.sku(0), 1).key(key).send().assertStatus(201);
  }
}
