package org.justonce.log;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Which trace a piece of work belongs to, as the W3C Trace Context has it: the two fields that go
 * out with whatever the work causes elsewhere.
 *
 * <p>Source: W3C Trace Context, level 1, sections 3.2 (traceparent), 3.3 (tracestate) and 3.4
 * (mutating the traceparent field).
 *
 * @param parent the field {@code traceparent} of version 00, 55 characters; its parent-id stands
 *     for this piece of work
 * @param state the field {@code tracestate}, up to 512 characters, as it was received; empty for
 *     none
 */
public record TraceContext(String parent, String state) {

  /** The name of the field with the ids. */
  public static final String PARENT = "traceparent";

  /** The name of the field that other tracing systems fill. */
  public static final String STATE = "tracestate";

  private static final String VERSION = "00-";
  private static final String NOT_SAMPLED = "-00";
  private static final String SAMPLED = "-01";
  private static final int SAMPLED_BIT = 1;

  private static final int LENGTH = 55;
  private static final int TRACE_ID = 3;
  private static final int TRACE_ID_END = 35;
  private static final int FLAGS = 53;

  /** Neither id may be zero. A version after 00 may have more behind the flags; ff is invalid. */
  private static final Pattern WELL_FORMED_PARENT =
      Pattern.compile(
          "(?s)(?!ff|00.{54})[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");

  private static final int MAX_STATE_LENGTH = 512;
  private static final int MAX_STATE_MEMBERS = 32;
  private static final Pattern STATE_SEPARATOR = Pattern.compile("[ \\t]*+,[ \\t]*+");
  private static final Pattern STATE_MEMBER =
      Pattern.compile("[a-z0-9][a-z0-9_*/@-]{0,255}=[ -~&&[^,=]]{0,255}[!-~&&[^,=]]");

  /** A new trace, which nobody has decided to record yet. */
  public static TraceContext begin() {
    return new TraceContext(VERSION + digits() + digits() + "-" + digits() + NOT_SAMPLED, "");
  }

  /**
   * What follows from the fields that were received: the same trace with a parent-id of this piece
   * of work; a new trace when the sender's is not well-formed. A state that is not well-formed, or
   * longer than 512 characters, is left out.
   *
   * @param parent null for none
   * @param state several fields are joined by a comma; null for none
   */
  public static TraceContext received(String parent, String state) {
    if (parent == null || !WELL_FORMED_PARENT.matcher(parent).matches()) {
      return begin();
    }
    boolean sampled = (HexFormat.fromHexDigit(parent.charAt(FLAGS + 1)) & SAMPLED_BIT) != 0;
    return new TraceContext(
        VERSION
            + parent.substring(TRACE_ID, TRACE_ID_END)
            + "-"
            + digits()
            + (sampled ? SAMPLED : NOT_SAMPLED),
        wellFormedState(state));
  }

  /** The text that {@link #stored} has made. */
  public static TraceContext ofStored(String text) {
    return new TraceContext(
        text.substring(0, LENGTH), text.length() > LENGTH ? text.substring(LENGTH + 1) : "");
  }

  /** Both fields in one text, up to 568 characters. */
  public String stored() {
    return state.isEmpty() ? parent : parent + " " + state;
  }

  /** 32 hexadecimal digits. */
  public String traceId() {
    return parent.substring(TRACE_ID, TRACE_ID_END);
  }

  /** Gives each field that there is, by name and value, to what carries it on. */
  public void passTo(BiConsumer<String, String> carrier) {
    carrier.accept(PARENT, parent);
    if (!state.isEmpty()) {
      carrier.accept(STATE, state);
    }
  }

  /** 16 of them, not all zero. */
  private static String digits() {
    long random;
    do {
      random = ThreadLocalRandom.current().nextLong();
    } while (random == 0);
    return HexFormat.of().toHexDigits(random);
  }

  private static String wellFormedState(String state) {
    if (state == null || state.length() > MAX_STATE_LENGTH) {
      return "";
    }
    List<String> members =
        STATE_SEPARATOR
            .splitAsStream("," + state + ",")
            .filter(member -> !member.isEmpty())
            .toList();
    return members.size() <= MAX_STATE_MEMBERS
            && members.stream().allMatch(member -> STATE_MEMBER.matcher(member).matches())
        ? String.join(",", members)
        : "";
  }
}
