package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.console.page.Chart;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.claim.RunningKey;
import org.justonce.metrics.Outcomes;
import org.justonce.node.NodeName;
import org.justonce.node.Version;
import org.justonce.node.job.JobReadiness;

/** The console page with the status of the node that serves it. It needs no database. */
@Named("node")
@RequestScoped
public class NodePage {

  @Inject private RecentFigures recentMetrics;
  @Inject private Outcomes requestOutcomes;
  @Inject private IdempotencyRecords idempotencyRecords;
  @Inject private NodeName nodeName;
  @Inject @Any private JobReadiness jobs;

  private List<Chart> charts;

  /** Returns the count of each request outcome, such as a replay, that has occurred. */
  public List<Outcomes.Count> getOutcomes() {
    return requestOutcomes.counts().stream().filter(outcome -> outcome.count() > 0).toList();
  }

  /** A background job that keeps failing, with the cause of its last failure. */
  public record FailingJob(String name, String cause) {}

  public List<FailingJob> getFailingJobs() {
    return jobs.failing().entrySet().stream()
        .map(job -> new FailingJob(job.getKey(), job.getValue()))
        .toList();
  }

  public List<RunningKey> getRunningRequests() {
    return idempotencyRecords.running();
  }

  /** Returns the charts of the last ten minutes. */
  public List<Chart> getCharts() {
    if (charts == null) {
      charts = recentMetrics.charts();
    }
    return charts;
  }

  public String getName() {
    return nodeName.text();
  }

  public String getVersion() {
    return Version.NUMBER;
  }
}
