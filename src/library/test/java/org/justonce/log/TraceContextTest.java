package org.justonce.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceContextTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String SENDER = "b7ad6b7169203331";
  private static final String PARENT = "00-" + TRACE + "-" + SENDER + "-01";
  private static final String FORM = "00-[0-9a-f]{32}-[0-9a-f]{16}-0[01]";

  private static void assertBegunAnew(String parent) {
    TraceContext begun = TraceContext.received(parent, "a=b");
    assertThat(begun.parent()).matches(FORM).endsWith("-00");
    assertThat(begun.traceId()).isNotEqualTo(TRACE);
    assertThat(begun.state()).as("it belongs to the sender's trace").isEmpty();
  }

  @Test
  void aTraceGoesOnUnderAParentIdOfItsOwn() {
    TraceContext next = TraceContext.received(PARENT, "rojo=00f067aa0ba902b7,congo=t61rcWkgMzE");
    assertThat(next.parent()).matches(FORM).startsWith("00-" + TRACE + "-").endsWith("-01");
    assertThat(next.parent()).doesNotContain(SENDER);
    assertThat(next.traceId()).isEqualTo(TRACE);
    assertThat(next.state()).isEqualTo("rojo=00f067aa0ba902b7,congo=t61rcWkgMzE");
  }

  @ParameterizedTest
  @CsvSource({"00,00", "01,01", "02,00", "03,01", "fe,00", "ff,01"})
  void ofTheFlagsThatOfSamplingGoesOn(String received, String sent) {
    String parent = "00-" + TRACE + "-" + SENDER + "-" + received;
    assertThat(TraceContext.received(parent, null).parent())
        .startsWith("00-" + TRACE)
        .endsWith("-" + sent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-", "-what-the-future-will-be-like", "-\n[forged]"})
  void ofALaterVersionTheKnownPartIsRead(String more) {
    String parent = "cc-" + TRACE + "-" + SENDER + "-01" + more;
    assertThat(TraceContext.received(parent, null).parent())
        .matches(FORM)
        .startsWith("00-" + TRACE + "-");
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {
        "00",
        "-",
        "0 0-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01-",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01.",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-1",
        "cc-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01x",
        "cc-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-0",
        "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "FF-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-00000000000000000000000000000000-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-0000000000000000-01",
        "00-0AF7651916CD43DD8448EB211C80319C-B7AD6B7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319g-b7ad6b7169203331-01",
        "00-\u0660af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-\n1",
        " 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
      })
  void aParentThatIsNotWellFormedBeginsANewTrace(String parent) {
    assertBegunAnew(parent);
  }

  /** Whichever one character is damaged, and however. */
  @RepeatedTest(200)
  void noDamagedParentIsTakenAndNothingOfItGoesOn(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    StringBuilder damaged = new StringBuilder(PARENT);
    String others = "GZ \t\n\r\0[]=\"'\u00e9\u2028\ud83d{}<>%/\\";
    damaged.setCharAt(
        random.nextInt(PARENT.length()), others.charAt(random.nextInt(others.length())));
    assertBegunAnew(damaged.toString());
    assertBegunAnew(PARENT.substring(0, random.nextInt(PARENT.length())));
    assertBegunAnew(PARENT + "x".repeat(1 + random.nextInt(10_000)));
  }

  @Test
  void eachBegunTraceIsItsOwn() {
    assertThat(Stream.generate(TraceContext::begin).limit(1_000).map(TraceContext::traceId))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[0-9a-f]{32}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "a=1|a=1",
        "a=1 , b=2\t,c=3|a=1,b=2,c=3",
        "a=1,,b=2,|a=1,b=2",
        "fw529a3039@dt=FfVO:2|fw529a3039@dt=FfVO:2",
        "1a-_*/=a b|1a-_*/=a b",
      })
  void aWellFormedStateGoesOn(String received, String sent) {
    assertThat(TraceContext.received(PARENT, received).state()).isEqualTo(sent);
  }

  static Stream<String> badStates() {
    String many =
        IntStream.range(0, 33).mapToObj(i -> "k" + i + "=v").collect(Collectors.joining(","));
    return Stream.of(
        "",
        ",",
        " ",
        "a",
        "a=",
        "=b",
        "A=b",
        "a=b=c",
        "a =b",
        "a=b\n[forged]",
        "a=\u00e9",
        "a=b\0",
        "a=b,c",
        many,
        "a=" + "b".repeat(257),
        "a".repeat(257) + "=b",
        "a=" + "b".repeat(200) + ",b=" + "b".repeat(200) + ",c=" + "b".repeat(200));
  }

  @ParameterizedTest
  @MethodSource("badStates")
  void anotherStateIsLeftOutAndTheTraceGoesOn(String state) {
    TraceContext next = TraceContext.received(PARENT, state);
    assertThat(next.traceId()).isEqualTo(TRACE);
    assertThat(next.state()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a=1,b=2 3"})
  void whatIsStoredIsReadAgainAsItWasAndFits(String state) {
    TraceContext trace = TraceContext.received(PARENT, state);
    assertThat(TraceContext.ofStored(trace.stored())).isEqualTo(trace);
    String longest = "a=" + "b".repeat(252) + ",c=" + "d".repeat(255);
    assertThat(longest).hasSize(512);
    assertThat(TraceContext.received(PARENT, longest).stored()).hasSize(568);
  }

  @Test
  void theFieldsThatThereAreArePassedOn() {
    Map<String, String> fields = new LinkedHashMap<>();
    TraceContext with = TraceContext.received(PARENT, "a=1");
    with.passTo(fields::put);
    assertThat(fields).isEqualTo(Map.of("traceparent", with.parent(), "tracestate", "a=1"));
    fields.clear();
    TraceContext.begin().passTo(fields::put);
    assertThat(fields).containsOnlyKeys("traceparent");
  }
}
