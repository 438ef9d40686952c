package org.justonce.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** The trace that requests and messages bring along: the first line is its parent. */
class TraceContextFuzz {

  @FuzzTest(maxDuration = "1m")
  void whatGoesOnIsWellFormedAndOfTheReceivedTraceOrAnew(byte[] data) {
    String[] fields = new String(data, UTF_8).split("\n", 2);
    String state = fields.length > 1 ? fields[1] : null;
    TraceContext next = TraceContext.received(fields[0], state);
    assertThat(next.parent()).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-0[01]");
    assertThat(next.state()).hasSizeLessThanOrEqualTo(512).matches("[ -~]*");
    assertThat(TraceContext.ofStored(next.stored())).isEqualTo(next);
    if (!next.state().isEmpty()) {
      assertThat(fields[0]).contains("-" + next.traceId() + "-");
    }
    TraceContext after = TraceContext.received(next.parent(), next.state());
    assertThat(after.traceId()).isEqualTo(next.traceId());
    assertThat(after.state()).isEqualTo(next.state());
  }
}
