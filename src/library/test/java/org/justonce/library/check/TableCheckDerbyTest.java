package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.OnDerby;

/** Tests the startup check of the library's tables on Derby. */
@OnDerby
class TableCheckDerbyTest extends TableCheckContract {

  @Override
  String databaseKind() {
    return "derby";
  }

  @Test
  void anotherTimeZoneIsReported(DataSource database) {
    assertThat(wrongSettings(database, "Europe/London", new Properties(), false))
        .containsExactly("Start the JVM with -Duser.timezone=UTC.");
  }

  @Test
  void theDurabilityForTestsIsReportedWhereverItIsSet(DataSource database, @TempDir Path home)
      throws IOException {
    Files.writeString(home.resolve("derby.properties"), "derby.system.durability=TEST");

    Map.of("derby.system.durability", "test", "derby.system.home", home.toString())
        .forEach(
            (name, value) -> {
              Properties system = new Properties();
              system.setProperty(name, value);
              assertThat(wrongSettings(database, "UTC", system, false))
                  .singleElement()
                  .asString()
                  .contains("derby.system.durability");
            });
  }
}
