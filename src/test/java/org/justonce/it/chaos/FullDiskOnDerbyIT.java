package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests that a server recovers after the disk of its embedded database was full. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@Tag("disk")
class FullDiskOnDerbyIT {

  private static final long DISK_BYTES = 400 * SmallDisk.MEGABYTE;

  private final String keyPrefix = UUID.randomUUID().toString();
  private final List<String> confirmedOrders = new ArrayList<>();
  private final SmallDisk disk;
  private final Site app;

  FullDiskOnDerbyIT(TestBed bed) {
    this.disk = bed.keep(SmallDisk.mount(DISK_BYTES));
    this.app =
        Site.onDerby(
            bed.start(
                ServerSetup.derby("full-disk-derby", bed.testArchive()).givingUpSoon().on(disk)));
  }

  @Test
  void ordersGoOnWithoutARestartWhenThereIsRoomAgainAndNoneIsLost() {
    assertThat(placeOrder()).isEqualTo(201);
    disk.fill(0);
    await("an order fails").pollInterval(Duration.ofMillis(1)).until(() -> placeOrder() == 503);
    await("stored orders can be read while new orders fail")
        .until(() -> httpStatusOfGet(confirmedOrders.get(0)) == 200 && placeOrder() == 503);

    disk.free();
    await("an order succeeds again").until(() -> placeOrder() == 201);
    assertThat(confirmedOrders).allMatch(order -> httpStatusOfGet(order) == 200);
    assertThat(app.rows().count("SELECT COUNT(*) FROM customer_order"))
        .isEqualTo(confirmedOrders.size());
    app.server().close();
    disk.close();
  }

  /** Places an order, remembers its id if it was confirmed, and returns the HTTP status. */
  private int placeOrder() {
    Answer response =
        app.acme()
            .order(TestArchive.sku(0), 1)
            .key(keyPrefix + "-" + confirmedOrders.size())
            .send();
    if (response.status() == 201) {
      confirmedOrders.add(response.orderId());
    }
    return response.status();
  }

  private int httpStatusOfGet(String order) {
    return app.acme().get(Api.ORDERS + "/" + order).send().status();
  }
}
