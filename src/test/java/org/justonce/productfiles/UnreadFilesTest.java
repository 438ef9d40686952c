package org.justonce.productfiles;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.justonce.platform.ProblemException;

/** Tests how tenants share the room for uploaded files that wait to be read. */
class UnreadFilesTest {
  private static final long LARGEST_FILE = 100 << 20;

  private final UnreadFiles files = new UnreadFiles();

  private int uploadsUntilRejected(String owner, long sizeBytes) {
    int uploads = 0;
    try {
      for (; uploads < 5_000; uploads++) {
        files.reserve(owner + uploads, owner, sizeBytes);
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
  void aFileThatWasReadMakesRoom() {
    uploadsUntilRejected("acme", LARGEST_FILE);
    files.release("acme0");
    files.reserve("next", "acme", LARGEST_FILE);

    assertThat(files.importIds()).hasSize(10).contains("next").doesNotContain("acme0");
  }
}
