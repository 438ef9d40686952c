package org.justonce.idempotency.key;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FingerprintTest {

  private static final byte[] BODY = "{\"a\":1}".getBytes(UTF_8);

  @Test
  void theSameRequestHasTheSameFingerprint() {
    assertThat(Fingerprint.of("POST", "/api/v1/orders", "x=1", BODY))
        .isEqualTo(Fingerprint.of("POST", "/api/v1/orders", "x=1", BODY.clone()));
  }

  /** Made outside Java: sha256 over struct.pack('>i', length) and bytes of each part; -1 absent. */
  @Test
  void itIsSha256OverLengthFramedPartsSoThatReleasesAgree() {
    assertThat(Fingerprint.of("POST", "/api/v1/orders", null, BODY).value())
        .isEqualTo("v1:25e83879db9d587014b293bcff2cdd5471b4033da0c026843666d594cc718737");
    assertThat(Fingerprint.of("POST", "/api/v1/orders", "", BODY).value())
        .isEqualTo("v1:d861c1a5dfe70e8212c749444ab472abbd9547b6dc2392d984ed2375670ae75d");
    assertThat(Fingerprint.of("PUT", "/é", "q=%20", new byte[] {0, (byte) 0xFF}).value())
        .isEqualTo("v1:81d79e0279503fccfa03f1b6f9f38dbab4399fbfcdd73a00a747f58465beffc4");
  }

  static Stream<Fingerprint> others() {
    return Stream.of(
        Fingerprint.of("PUT", "/api/v1/orders", "x=1", BODY),
        Fingerprint.of("post", "/api/v1/orders", "x=1", BODY),
        Fingerprint.of("POST", "/api/v1/orders/", "x=1", BODY),
        Fingerprint.of("POST", "/api/v1/order%73", "x=1", BODY),
        Fingerprint.of("POST", "/api/v1/orders", "x=2", BODY),
        Fingerprint.of("POST", "/api/v1/orders", "", BODY),
        Fingerprint.of("POST", "/api/v1/orders", null, BODY),
        Fingerprint.of("POST", "/api/v1/orders", "x=1", "{\"a\": 1}".getBytes(UTF_8)),
        Fingerprint.of("POST", "/api/v1/orders", "x=1", new byte[0]));
  }

  @ParameterizedTest
  @MethodSource("others")
  void everyPartOfTheRequestChangesIt(Fingerprint other) {
    assertThat(other).isNotEqualTo(Fingerprint.of("POST", "/api/v1/orders", "x=1", BODY));
  }

  @Test
  void noByteCanMoveFromOnePartToTheNext() {
    assertThat(Fingerprint.of("POST", "/ab", "c", BODY))
        .isNotEqualTo(Fingerprint.of("POST", "/a", "bc", BODY));
    assertThat(Fingerprint.of("POST", "/a", "b", "c".getBytes(UTF_8)))
        .isNotEqualTo(Fingerprint.of("POST", "/a", "bc", new byte[0]));
    assertThat(Fingerprint.of("POS", "T/a", "b", BODY))
        .isNotEqualTo(Fingerprint.of("POST", "/a", "b", BODY));
  }

  @Test
  void itIsComparableToThoseOfItsVersionOnly() {
    Fingerprint known = Fingerprint.of("POST", "/", null, BODY);
    assertThat(known.isComparableTo(Fingerprint.of("PUT", "/", null, BODY))).isTrue();
    for (String other : new String[] {"v2:25e8", "v11:25e8", "25e8"}) {
      assertThat(known.isComparableTo(new Fingerprint(other))).as(other).isFalse();
      assertThat(new Fingerprint(other).isComparableTo(known)).as(other).isFalse();
    }
  }

  /** As nodes of releases see it that follow each other. */
  @Test
  void itIsTheSameIfOneVersionSaysSo() {
    Fingerprint old = new Fingerprint("v1:aa");
    Fingerprint between = new Fingerprint(List.of("v1:aa", "v2:bb"));
    Fingerprint next = new Fingerprint(List.of("v2:bb", "v1:aa"));
    assertThat(between.isSameAs(old) && old.isSameAs(between)).isTrue();
    assertThat(next.isSameAs(old) && next.isSameAs(new Fingerprint("v2:bb"))).isTrue();
    assertThat(next.value()).isEqualTo("v2:bb");
    assertThat(between.isSameAs(new Fingerprint("v2:cc"))).isFalse();
    assertThat(between.isComparableTo(new Fingerprint("v2:cc"))).isTrue();
    assertThat(between.isComparableTo(new Fingerprint("v3:aa"))).isFalse();
    assertThat(next.inVersionOf("v1:cc")).contains("v1:aa");
  }

  @Test
  void credentialsAreHashedAndTheValueFitsItsColumn() {
    Fingerprint request = Fingerprint.of("POST", "/", null, BODY);
    Fingerprint anns = request.withCredentials(new TreeMap<>(Map.of("cookie", List.of("ann"))));
    Fingerprint bens = request.withCredentials(new TreeMap<>(Map.of("cookie", List.of("ben"))));

    assertThat(anns.value()).matches("a1:[0-9a-f]{76}");
    assertThat(anns.isSameAs(bens)).isFalse();
    assertThat(request.isSameAs(anns)).as("a record without credentials matches").isTrue();
    assertThat(new Fingerprint(anns.value()).isComparableTo(request))
        .as("a node that hashes no credentials does not take it for another request")
        .isFalse();
  }

  @Test
  void itFitsItsColumnAndNamesItsVersion() {
    assertThat(Fingerprint.of("POST", "/", null, new byte[1 << 20]).value())
        .matches("v1:[0-9a-f]{64}");
  }
}
