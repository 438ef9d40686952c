package org.justonce.productfiles;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The import work that waits on this node, shared among the users who uploaded the files. Users
 * take turns, and each has one task running at most. A user's imports are applied before their next
 * file is read, so that it is compared with the updated products.
 */
final class ImportQueue {

  /** In the order in which a user's tasks run. */
  enum Step {
    APPLY,
    READ
  }

  /**
   * One step of one import.
   *
   * @param sizeBytes the size of the unpacked file, which decides which workers may run the task
   */
  record Task(String importId, Step step, String actor, long sizeBytes, Runnable work) {}

  /** The running and waiting tasks of each user, the most recently served user last. */
  private final Map<String, List<Task>> tasksByActor = new LinkedHashMap<>();

  private final Set<String> busyActors = new HashSet<>();

  /** Adds the task, unless the same step of its import is already waiting or running. */
  synchronized boolean add(Task task) {
    List<Task> tasks = tasksByActor.computeIfAbsent(task.actor(), any -> new ArrayList<>());
    return tasks.stream()
            .noneMatch(
                other -> other.importId().equals(task.importId()) && other.step() == task.step())
        && tasks.add(task);
  }

  /** Runs the next task of up to this size on the calling thread; false if there is none. */
  boolean runNext(long maxBytes) {
    Optional<Task> next = take(maxBytes);
    try {
      next.ifPresent(task -> task.work().run());
    } finally {
      next.ifPresent(this::finish);
    }
    return next.isPresent();
  }

  private synchronized Optional<Task> take(long maxBytes) {
    Optional<Task> next =
        tasksByActor.values().stream()
            .flatMap(tasks -> tasks.stream().sorted(Comparator.comparing(Task::step)).limit(1))
            .filter(task -> task.sizeBytes() <= maxBytes && !busyActors.contains(task.actor()))
            .findFirst();
    next.ifPresent(task -> busyActors.add(task.actor()));
    return next;
  }

  private synchronized void finish(Task task) {
    busyActors.remove(task.actor());
    List<Task> tasks = tasksByActor.remove(task.actor());
    tasks.remove(task);
    if (!tasks.isEmpty()) {
      tasksByActor.put(task.actor(), tasks);
    }
  }
}
