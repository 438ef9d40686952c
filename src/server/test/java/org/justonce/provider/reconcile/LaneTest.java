package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that hanging calls in a lane, which is one provider's worker pool, block no other work. */
class LaneTest {

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Semaphore hangingCallPermits = new Semaphore(0);
  private final List<WorkItem> dueItems = new ArrayList<>();
  private final Queue<String> completedIds = new ConcurrentLinkedQueue<>();

  private final Lane.Work work =
      new Lane.Work() {
        @Override
        public WorkItemStore.Backlog enqueueDue(String lane) {
          return new WorkItemStore.Backlog(Lane.MAX_WORKERS, Duration.ZERO, 0, null);
        }

        @Override
        public Optional<WorkItem> claim(String lane, boolean mayRetry) {
          synchronized (dueItems) {
            Optional<WorkItem> next =
                dueItems.stream()
                    .filter(item -> item.lane().equals(lane) && (mayRetry || item.attempts() == 1))
                    .findFirst();
            next.ifPresent(dueItems::remove);
            return next;
          }
        }

        @Override
        public void attempt(WorkItem item) {
          if (item.targetId().equals("fails")) {
            throw new IllegalStateException("the database rejects it");
          }
          if (item.targetId().equals("hangs")) {
            hangingCallPermits.acquireUninterruptibly();
          }
          completedIds.add(item.targetId());
        }
      };

  @AfterEach
  void stop() {
    hangingCallPermits.release(1000);
    threads.shutdown();
  }

  private void enqueue(int count, String lane, String itemId, int attempt) {
    synchronized (dueItems) {
      for (int i = 0; i < count; i++) {
        dueItems.add(
            new WorkItem(
                lane, WorkItem.Kind.REFUND, itemId, "", attempt, null, null, Instant.EPOCH));
      }
    }
  }

  private void runUntilHanging(Lane lane, int hangingWorkers) {
    await()
        .until(() -> lane.run() != null && hangingCallPermits.getQueueLength() == hangingWorkers);
  }

  @Test
  void hangingRefundsAtOneProviderDoNotDelayAnotherProvider() {
    enqueue(200, "dead", "hangs", 1);
    runUntilHanging(new Lane("dead", work, threads), Lane.MAX_WORKERS);
    enqueue(1, "alive", "refund", 1);
    new Lane("alive", work, threads).run();
    await().until(() -> completedIds.contains("refund"));
    assertThat(hangingCallPermits.getQueueLength()).isEqualTo(Lane.MAX_WORKERS);
  }

  @Test
  void retriesThatHangLeaveRoomForNewItems() {
    enqueue(200, "slow", "hangs", 2);
    Lane lane = new Lane("slow", work, threads);
    runUntilHanging(lane, Lane.MAX_WORKERS / 2);
    enqueue(50, "slow", "new", 1);
    await().until(() -> lane.run() != null && completedIds.size() == 50);
    assertThat(hangingCallPermits.getQueueLength()).isEqualTo(Lane.MAX_WORKERS / 2);
  }

  @Test
  void aFailedWorkerFailsTheJobUntilAWorkerSucceeds() {
    Lane lane = new Lane("broken", work, Runnable::run);
    enqueue(Lane.MAX_WORKERS, "broken", "fails", 1);
    assertThatThrownBy(() -> lane.requireWorkingWorkers(lane.run()))
        .hasMessage("the database rejects it");

    enqueue(1, "broken", "works", 1);
    lane.requireWorkingWorkers(lane.run());
    assertThat(completedIds).containsExactly("works");
  }
}
