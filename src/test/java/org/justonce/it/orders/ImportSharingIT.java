package org.justonce.it.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/**
 * Tests that one user's imports do not hold up another's. A locked product makes an import long.
 */
@Tag("proof")
@OwnServers
class ImportSharingIT {

  private static final int MAX_WAITING_FILES = 1_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static Answer upload(Api user, String sku, int price) {
    String file = "sku,name,price,currency\n%s,Tea,%d,EUR\n".formatted(sku, price);
    return user.call("POST", "/api/v1/products/import", file.getBytes(UTF_8))
        .header("Content-Type", "text/csv")
        .send();
  }

  private static void awaitDone(Api user, Answer upload) {
    String path = upload.header("Location").orElseThrow();
    await()
        .atMost(TIMEOUT)
        .until(() -> user.get(path).send().json().getString("state"), "DONE"::equals);
  }

  private static long importsIn(Site app, String state) {
    return app.rows().count("SELECT COUNT(*) FROM product_import WHERE state = ?", state);
  }

  @Test
  void aSmallImportRunsBesideAnotherUsersLongImportAndFullQueue(TestBed bed) throws SQLException {
    PostgresDatabase database = bed.postgres().create("import_sharing");
    ServerSetup setup =
        ServerSetup.postgres("import-sharing", TestArchive.product(), database)
            .waitingForLocks(Duration.ofMinutes(10));
    try (AppServer server = bed.start(setup);
        Connection lockHolder = database.dataSource().getConnection();
        Statement lock = lockHolder.createStatement()) {
      Site app = new Site(server, database.rows());
      ApiKeys.add(app.rows(), "key-of-ann", "ann", "acme", "catalogue");
      ApiKeys.add(app.rows(), "key-of-bob", "bob", "globex", "catalogue");
      Api ann = app.as("key-of-ann");
      Api bob = app.as("key-of-bob");
      awaitDone(ann, upload(ann, "locked", 1));
      lockHolder.setAutoCommit(false);
      lock.execute("SELECT sku FROM product WHERE sku = 'locked' FOR UPDATE");
      Answer blocked = upload(ann, "locked", 2);
      await().until(() -> app.waitingForLocks() == 1);
      awaitDone(bob, upload(bob, "first", 1));

      Answer rejected =
          Stream.generate(() -> upload(ann, "", 1))
              .limit(2 * MAX_WAITING_FILES)
              .filter(response -> response.status() != 202)
              .findFirst()
              .orElseThrow();
      assertThat(rejected.summary()).isEqualTo("503 overloaded");
      assertThat(rejected.header("Retry-After")).isPresent();
      awaitDone(bob, upload(bob, "second", 1));

      lockHolder.rollback();
      awaitDone(ann, blocked);
      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  importsIn(app, "REFUSED") >= MAX_WAITING_FILES && importsIn(app, "READING") == 0);
      assertThat(importsIn(app, "LOST")).isZero();
      awaitDone(ann, upload(ann, "locked", 3));
    }
  }
}
