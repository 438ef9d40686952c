package org.justonce.it.archive;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import org.justonce.console.orders.Timeline;
import org.justonce.inquiry.DisputeList;

/** Sample timeline entries and a dispute for the page that shows the console's components. */
@Named("exampleTimeline")
@ApplicationScoped
public class ExampleTimeline {

  public DisputeList.Row getDispute() {
    Instant past = Instant.parse("2026-01-31T12:00:00Z");
    return new DisputeList.Row(
        "", past, "", "", null, 1L, "EUR", DisputeList.State.OPEN, past, null);
  }

  public List<Timeline.Entry> getEntries() {
    return List.of(
        new Timeline.Entry(
            Instant.parse("2026-01-31T12:00:00Z"), "A short title", "its details", null, null),
        new Timeline.Entry(
            Instant.parse("2026-01-31T12:01:00Z"), "A duplicate", "", "domain", null),
        new Timeline.Entry(
            Instant.parse("2026-01-31T12:05:00Z"),
            "An operator's action",
            "by demo-ops",
            null,
            "its reason"));
  }
}
