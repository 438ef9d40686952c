package org.justonce.it.http;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gzip;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Bodies made to break a parser: each door that takes JSON refuses them, and nothing is kept. */
@Tag("proof")
class HostileBodiesIT {

  private static final int LIMIT = 1_048_576;

  private final String id = UUID.randomUUID().toString();
  private final Site site;

  HostileBodiesIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  /** A tenant of its own, so that whatever is kept is seen. */
  @BeforeEach
  void addClient() {
    ApiKeys.add(site.rows(), id, id, "orders,payments");
  }

  /** An operation that takes JSON, and a body that is well-formed and not refused as such. */
  enum Door {
    ORDER("", "{\"currency\":\"EUR\",\"lines\":[{\"sku\":\"no-such-sku\",\"quantity\":1}]}"),
    PAYMENT(
        "/018f0000-0000-7000-8000-000000000000/payments",
        "{\"currency\":\"EUR\",\"provider\":\"demo\",\"providerRef\":\"r\",\"amountMinor\":1}"),
    PAYMENT_REQUEST(
        "/018f0000-0000-7000-8000-000000000000/payment-requests", "{\"provider\":\"test-pay\"}");

    private final String path;
    private final String body;

    Door(String path, String body) {
      this.path = path;
      this.body = body;
    }
  }

  private Call post(Door door, byte[] body) {
    return site.as(id)
        .call("POST", Api.ORDERS + door.path, body)
        .header("Content-Type", "application/json");
  }

  private void assertRefused(Answer answer, String summary) {
    assertThat(answer.summary()).isEqualTo(summary);
    assertThat(answer.text())
        .doesNotContain("Exception", "parsson", "jakarta", "hibernate", "org.");
    assertThat(kept("customer_order")).isZero();
    assertThat(kept("idempotency_record")).isZero();
  }

  private long kept(String table) {
    return site.rows().count("SELECT COUNT(*) FROM " + table + " WHERE tenant = ?", id);
  }

  /** One of each kind; {@code MalformedBodiesTest} has the table. */
  static Stream<Arguments> malformed() {
    return Stream.of(Door.values())
        .flatMap(
            door ->
                Stream.of(
                    Arguments.of(door, "empty", new byte[0]),
                    Arguments.of(door, "no object", "[]".getBytes(UTF_8)),
                    Arguments.of(door, "syntax", (door.body + "x").getBytes(UTF_8)),
                    Arguments.of(door, "duplicate field", "{\"a\":1,\"a\":1}".getBytes(UTF_8)),
                    Arguments.of(
                        door,
                        "long number",
                        ("{\"a\":0." + "1".repeat(1_000_000) + "}").getBytes(UTF_8)),
                    Arguments.of(door, "depth", "{\"a\":".repeat(100_000).getBytes(UTF_8)),
                    Arguments.of(door, "encoding", door.body.getBytes(UTF_16))));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("malformed")
  void aBodyThatIsNotOneObjectIsMalformed(Door door, String name, byte[] body) {
    assertRefused(post(door, body).send(), "400 malformed-request");
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void thirtyTwoLevelsAreStillRead(Door door) {
    String levels = "\"a\":" + "[".repeat(31) + "]".repeat(31);
    Answer answer = post(door, ("{" + levels + "}").getBytes(UTF_8)).send();
    assertRefused(answer, "422 validation-failed");
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void aNameThatFillsTheLargestBodyIsRefusedInAShortAnswer(Door door) {
    String start = "{\"";
    String end = "\":1," + door.body.substring(1);
    String name = "\\u0001".repeat((LIMIT - start.length() - end.length()) / 6);
    String padding = " ".repeat(LIMIT - (start + name + end).length());
    byte[] atLimit = (start + name + end + padding).getBytes(UTF_8);
    Answer answer = post(door, atLimit).send();
    assertRefused(answer, "422 validation-failed");
    assertThat(answer.body()).hasSizeLessThan(2_000);
    assertRefused(post(door, Arrays.copyOf(atLimit, LIMIT + 1)).send(), "413 payload-too-large");
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void manyLongNamesAreRefusedInAShortAnswer(Door door) {
    String members =
        IntStream.range(0, 100)
            .mapToObj(i -> "\"" + i + "\\u0001".repeat(1_700) + "\":1")
            .collect(Collectors.joining(","));
    Answer answer = post(door, ("{" + members + "}").getBytes(UTF_8)).send();
    assertRefused(answer, "422 validation-failed");
    assertThat(answer.body()).hasSizeLessThan(100_000);
  }

  /** Java gives all of them one hash code. */
  @ParameterizedTest
  @EnumSource(Door.class)
  void namesThatCollideAreRefusedLikeOthers(Door door) {
    String members =
        IntStream.range(0, 1 << 14)
            .mapToObj(
                i ->
                    IntStream.range(0, 14)
                        .mapToObj(bit -> (i >> bit & 1) == 0 ? "Aa" : "BB")
                        .collect(Collectors.joining("", "\"", "\":1")))
            .collect(Collectors.joining(","));
    assertRefused(
        post(door, ("{" + members + "}").getBytes(UTF_8)).send(), "422 validation-failed");
  }

  @ParameterizedTest
  @EnumSource(Door.class)
  void aBombIsNotUnpacked(Door door) {
    byte[] one = Gzip.pack(new byte[64 << 20]);
    ByteArrayOutputStream many = new ByteArrayOutputStream();
    byte[] member = Gzip.pack(" ".repeat(LIMIT / 2));
    while (many.size() + member.length <= LIMIT) {
      many.writeBytes(member);
    }
    for (byte[] bomb : new byte[][] {one, many.toByteArray()}) {
      Answer answer = post(door, bomb).header("Content-Encoding", "gzip").key(id).send();
      assertRefused(answer, "413 payload-too-large");
      assertThat(answer.json().getString("keyAction")).isEqualTo("fix");
    }
  }

  /** Each is a member of its own, and a decoder that calls itself for the next one falls. */
  @Test
  void thousandsOfPackedNothingsAreRefused() {
    byte[] nothing = Gzip.pack("");
    ByteArrayOutputStream many = new ByteArrayOutputStream();
    while (many.size() + nothing.length <= LIMIT) {
      many.writeBytes(nothing);
    }
    assertRefused(
        post(Door.ORDER, many.toByteArray()).header("Content-Encoding", "gzip").key(id).send(),
        "400 unreadable-body");
  }

  @Test
  void theDoorsTakeWhatIsBrokenHere() {
    assertThat(
            Stream.of(Door.values())
                .map(door -> post(door, door.body.getBytes(UTF_8)).send().code()))
        .containsExactly("unknown-sku", "order-not-found", "order-not-found");
  }
}
