package org.justonce.productfiles;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.justonce.platform.ProblemException;

/** Tests how tenants share the room for uploaded files. */
class UploadRoomTest {
  private static final long LARGEST_FILE = 100 << 20;

  private final UploadRoom files = new UploadRoom();

  private int uploadsUntilRejected(String owner, long sizeBytes) {
    int uploads = 0;
    try {
      for (; uploads < 5_000; uploads++) {
        files.reserve(Path.of(owner + uploads), owner + uploads, owner, sizeBytes);
      }
    } catch (ProblemException e) {
      assertThat(e).hasMessage("overloaded");
    }
    return uploads;
  }

  @Test
  void eachTenantLeavesHalfOfTheRoomToTheOthers() {
    assertThat(uploadsUntilRejected("acme", LARGEST_FILE)).isEqualTo(10);
    assertThat(uploadsUntilRejected("globex", LARGEST_FILE)).isEqualTo(5);
    assertThat(uploadsUntilRejected("initech", 1)).isEqualTo(250);
  }

  @Test
  void aFileThatASessionKeepsTakesRoomAndIsNoImport() {
    files.reserve(Path.of("kept"), null, "acme", LARGEST_FILE);

    assertThat(uploadsUntilRejected("acme", LARGEST_FILE)).isEqualTo(9);
    assertThat(files.importIds()).hasSize(9);
  }

  @Test
  void aFileThatWasReadMakesRoom() {
    uploadsUntilRejected("acme", LARGEST_FILE);
    files.release(Path.of("acme0"));
    files.reserve(Path.of("next"), "next", "acme", LARGEST_FILE);

    assertThat(files.importIds()).hasSize(10).contains("next").doesNotContain("acme0");
  }
}
