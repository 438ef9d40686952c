package org.justonce.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.LoggedLines;
import org.justonce.platform.Log;
import org.justonce.text.Sha256;

/** The fields of a line, as the log writes them. */
class CallContextTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String PARENT = "00-" + TRACE + "-b7ad6b7169203331-01";

  private final Log log = Log.of(CallContextTest.class);
  @AutoClose private final LoggedLines logged = new LoggedLines(CallContextTest.class);

  private String lineIn(CallContext context) {
    context.run(() -> log.warn("said"));
    String line = logged.messages().get(0);
    logged.clear();
    return line;
  }

  @Test
  void aLineBeginsWithWhatIsKnownInAFixedOrder() {
    CallContext context = CallContext.ofRequest("r-1", false, PARENT, null);
    assertThat(lineIn(context)).isEqualTo("[request=r-1 trace=" + TRACE + "] said");
    context.message("m-1").order("o-1").key("k-1").tenant("acme");
    assertThat(lineIn(context))
        .isEqualTo(
            "[request=r-1 tenant=acme key="
                + Sha256.hex("k-1").substring(0, 16)
                + " order=o-1 message=m-1 trace="
                + TRACE
                + "] said");
  }

  @Test
  void anIdThatIsAKeyToItsCallerIsHashedLikeOne() {
    CallContext context = CallContext.ofRequest("k-1", true, PARENT, null).key("k-1");
    String hash = Sha256.hex("k-1").substring(0, 16);
    assertThat(lineIn(context))
        .isEqualTo("[request=" + hash + " key=" + hash + " trace=" + TRACE + "] said")
        .doesNotContain("k-1");
    assertThat(context.requestId()).isEqualTo("k-1");
  }

  @Test
  void aTraceIsBegunWhenItIsFirstAskedForAndStays() {
    CallContext context = CallContext.ofWork();
    String trace = context.trace().traceId();
    assertThat(lineIn(context)).isEqualTo("[trace=" + trace + "] said");
    assertThat(context.trace()).isSameAs(context.trace());
    CallContext other = CallContext.ofMessage(null, null);
    assertThat(lineIn(other)).isEqualTo("[trace=" + other.trace().traceId() + "] said");
  }

  @Test
  void withoutAnythingKnownALineIsItsText() {
    log.warn("said");
    assertThat(logged.messages()).containsExactly("said");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[request=forged] said", "[] said", "["})
  void noTextLooksLikeFields(String text) {
    log.warn(text);
    assertThat(logged.messages()).containsExactly("[] " + text);
    logged.clear();
    CallContext.ofRequest("r-1", false, PARENT, null).run(() -> log.warn(text));
    assertThat(logged.messages()).containsExactly("[request=r-1 trace=" + TRACE + "] " + text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a] [request=b", "a trace=b", "a\nb", "a%5Db", "\u00e9\u2028\ud83d\ude00"})
  void aValueNeitherEndsNorImitatesAField(String hostile) {
    CallContext context =
        CallContext.ofWork().tenant(hostile).order(hostile).message(hostile).key(hostile);
    assertThat(lineIn(context))
        .matches(
            "\\[tenant=[!-~&&[^]\\[=]]+ key=[0-9a-f]{16} order=[!-~&&[^]\\[=]]+"
                + " message=[!-~&&[^]\\[=]]+ trace=[0-9a-f]{32}] said");
  }

  /** Different values stay different, and none is longer than its encoding may be. */
  @RepeatedTest(100)
  void whateverAValueIsItsFieldIsPlainAndBounded(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    StringBuilder value = new StringBuilder();
    int length = random.nextInt(10_000);
    for (int i = 0; i < length; i++) {
      value.append((char) random.nextInt(random.nextBoolean() ? 128 : 0x10000));
    }
    String line = lineIn(CallContext.ofWork().message(value.toString()));
    assertThat(line)
        .matches("\\[message=[A-Za-z0-9._~:/@%-]*+ trace=[0-9a-f]{32}] said")
        .hasSizeLessThan(2_500);
  }

  @Test
  void theThreadHasItsContextNoLongerThanTheWork() {
    CallContext outer = CallContext.ofRequest("outer", false, PARENT, null);
    outer.run(
        () -> {
          assertThatThrownBy(
                  () ->
                      CallContext.ofWork()
                          .order("inner")
                          .run(
                              () -> {
                                throw new IllegalStateException("as expected");
                              }))
              .hasMessage("as expected");
          log.warn("said");
        });
    log.warn("said");
    assertThat(logged.messages())
        .containsExactly("[request=outer trace=" + TRACE + "] said", "said");
  }

  @Test
  void whatIsNotedWithoutAContextStaysWithNobody() {
    CallContext.current().order("o-1").tenant("acme");
    log.warn("said");
    assertThat(logged.messages()).containsExactly("said");
  }
}
