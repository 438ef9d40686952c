package org.justonce.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.OnDerby;

/** Tests the detection of a database restore on Derby. */
@OnDerby
class RecoveryDerbyTest extends RecoveryContract {
  private static ServerIdentity identity(Path folder, String attributes) throws SQLException {
    String url = "jdbc:derby:" + folder;
    try (Connection connection = DriverManager.getConnection(url + attributes)) {
      return ServerIdentity.of(connection, false);
    } finally {
      assertThatThrownBy(() -> DriverManager.getConnection(url + ";shutdown=true"))
          .hasMessageContaining("shutdown");
    }
  }

  @Test
  void aCopyOfTheFolderIsAnotherServerAndARestartIsNot(@TempDir Path data) throws Exception {
    Path folder = data.resolve("derby");
    ServerIdentity first = identity(folder, ";create=true");
    assertThat(identity(folder, "")).isEqualTo(first);
    Path old = Files.move(folder, data.resolve("old"));
    assertThat(identity(folder, ";createFrom=" + old).copyId()).isNotEqualTo(first.copyId());
  }
}
