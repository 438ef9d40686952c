package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** A server whose disk, with its embedded database, is full and then has room again. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@Tag("proof")
@Tag("not-per-server")
@Tag("disk")
class FullDiskOnDerbyIT {

  private static final long SIZE = 400 * SmallDisk.MEGABYTE;

  private final String id = UUID.randomUUID().toString();
  private final List<String> answered = new ArrayList<>();
  private final SmallDisk disk;
  private final Site site;

  FullDiskOnDerbyIT(TestBed bed) {
    this.disk = bed.keep(SmallDisk.mount(SIZE));
    this.site =
        Site.onDerby(
            bed.start(
                ServerSetup.derby("full-disk-derby", bed.testArchive()).givingUpSoon().on(disk)));
  }

  @Test
  void ordersGoOnWithoutARestartWhenThereIsRoomAgainAndNoneIsLost() {
    assertThat(order()).isEqualTo(201);
    disk.fill(0);
    await("no more orders").pollInterval(Duration.ofMillis(1)).until(() -> order() == 503);
    await("what was ordered can be read, and no more")
        .until(() -> statusOf(answered.get(0)) == 200 && order() == 503);

    disk.free();
    await("orders").until(() -> order() == 201);
    assertThat(answered).allMatch(order -> statusOf(order) == 200);
    assertThat(site.rows().count("SELECT COUNT(*) FROM customer_order")).isEqualTo(answered.size());
    site.server().close();
    disk.close();
  }

  /** Places one, and keeps in mind what was promised. */
  private int order() {
    Answer answer = site.acme().order(TestArchive.sku(0), 1).key(id + "-" + answered.size()).send();
    if (answer.status() == 201) {
      answered.add(answer.orderId());
    }
    return answer.status();
  }

  private int statusOf(String order) {
    return site.acme().get(Api.ORDERS + "/" + order).send().status();
  }
}
