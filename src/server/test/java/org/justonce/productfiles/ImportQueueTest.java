package org.justonce.productfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.productfiles.ImportQueue.Step;
import org.justonce.productfiles.ImportQueue.Task;

/** Tests how users share a node's import workers. An import's id is its user and a digit. */
class ImportQueueTest {
  private static final long SMALL = 1;
  private static final long LARGE = 100;

  private final ImportQueue queue = new ImportQueue();
  private final List<String> finished = new ArrayList<>();

  private boolean add(String id, Step step, long size, Runnable meanwhile) {
    Runnable work =
        () -> {
          meanwhile.run();
          finished.add(id);
        };
    return queue.add(new Task(id, step, id.substring(0, id.length() - 1), size, work));
  }

  private void upload(long size, String... ids) {
    List.of(ids).forEach(id -> add(id, Step.READ, size, () -> {}));
  }

  private void runWorker(long maxSize) {
    while (queue.runNext(maxSize)) {
      // The condition runs one task each time.
    }
  }

  @Test
  void usersTakeTurns() {
    upload(SMALL, "ann1", "ann2", "ann3", "bob1", "bob2", "eve1");
    runWorker(LARGE);

    assertThat(finished).containsExactly("ann1", "bob1", "eve1", "ann2", "bob2", "ann3");
  }

  @Test
  void aUserOccupiesOneWorkerAtMost() {
    add("ann1", Step.READ, SMALL, () -> runWorker(LARGE));
    upload(SMALL, "ann2", "bob1");
    runWorker(LARGE);

    assertThat(finished).containsExactly("bob1", "ann1", "ann2");
  }

  @Test
  void aSmallFilePassesTheLargeFilesOfOthersButNotItsUsersOwn() {
    upload(LARGE, "ann1", "bob1");
    upload(SMALL, "ann2", "eve1");
    runWorker(SMALL);

    assertThat(finished).containsExactly("eve1");
  }

  @Test
  void anImportIsAppliedOnceAndBeforeItsUsersNextFileIsRead() {
    upload(SMALL, "ann2");
    assertThat(add("ann1", Step.APPLY, SMALL, () -> {})).isTrue();
    assertThat(add("ann1", Step.APPLY, SMALL, () -> {})).isFalse();
    runWorker(LARGE);

    assertThat(finished).containsExactly("ann1", "ann2");
  }

  @Test
  void aFailedTaskDoesNotBlockItsUser() {
    add(
        "ann1",
        Step.READ,
        SMALL,
        () -> {
          throw new IllegalStateException("the database is down");
        });
    upload(SMALL, "ann2");
    assertThatThrownBy(() -> runWorker(LARGE)).hasMessage("the database is down");
    runWorker(LARGE);

    assertThat(finished).containsExactly("ann2");
  }
}
