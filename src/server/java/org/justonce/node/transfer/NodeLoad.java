package org.justonce.node.transfer;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.justonce.container.NodeSingleton;
import org.justonce.metrics.Figures;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.setting.Setting;

/** The metrics of the node's threads and heap, under the same names on every server. */
@NodeSingleton
class NodeLoad {

  private final AtomicInteger busyThreads = new AtomicInteger();

  @Inject
  @Configured(Setting.HTTP_THREADS)
  private int maxThreads;

  void showMetrics(@Observes JobSchedule jobs, Figures gauges) {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    gauges.show("justonce_http_threads_busy", "Threads that serve a request.", busyThreads::get);
    gauges.show("justonce_http_threads_max", "The setting http.threads.", () -> maxThreads);
    gauges.show(
        "justonce_heap_used_bytes",
        "The heap in use, with garbage.",
        () -> memory.getHeapMemoryUsage().getUsed());
    gauges.show(
        "justonce_heap_live_bytes",
        "The heap in use after the last garbage collection of each of its areas.",
        NodeLoad::liveHeapBytes);
    gauges.show(
        "justonce_heap_max_bytes",
        "The limit of the heap.",
        () -> Runtime.getRuntime().maxMemory());
  }

  private static double liveHeapBytes() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }

  void requestStarted() {
    busyThreads.incrementAndGet();
  }

  void requestEnded() {
    busyThreads.decrementAndGet();
  }
}
