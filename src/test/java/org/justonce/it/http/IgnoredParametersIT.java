package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** A query parameter that an operation does not know is named, and changes nothing else. */
@ExtendWith(TestBedExtension.class)
class IgnoredParametersIT {

  private static final String IGNORED = "Justonce-Ignored-Parameters";

  private final Api shop;

  IgnoredParametersIT(TestBed bed) {
    this.shop = bed.onPostgres().acme();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                                     |",
        "?limit=1&&st%61tus=                    |",
        "?limit=1&expiresBefore=2027-01-01      | expiresBefore",
        "?tenant&Status=PAID&tenant=b           | Status, tenant",
        "?a%0D%0ASet-Cookie:%20b,%22%C3%A9%25=1 | a%0D%0ASet-Cookie%3A%20b%2C%22%C3%A9%25"
      })
  void theHeaderNamesEachUnknownParameterOnce(String query, String named) {
    Answer answer = shop.get(Api.ORDERS + query).send();

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.header(IGNORED).orElse(null)).isEqualTo(named);
  }

  @Test
  void theHeaderStaysShort() {
    String many = IntStream.range(0, 300).mapToObj(i -> "&p" + i).collect(Collectors.joining());

    Answer answer = shop.get(Api.ORDERS + "?" + "a".repeat(2000) + many).send();

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.header(IGNORED).orElseThrow())
        .startsWith("p0, p1, ")
        .endsWith(", (more)")
        .hasSizeLessThanOrEqualTo(520);
  }

  @Test
  void aReplayAndARejectionHaveItToo() {
    String key = UUID.randomUUID().toString();
    String path = Api.ORDERS + "?dryRun=true";
    String order = Api.orderBody(TestArchive.sku(0), 1);

    Answer first = shop.post(path, order).key(key).send();
    Answer again = shop.post(path, order).key(key).send();
    Answer other = shop.post(path, "{}").key(key).send();

    assertThat(again.isReplay()).isTrue();
    assertThat(List.of(first, again, other))
        .allMatch(answer -> answer.headers(IGNORED).equals(List.of("dryRun")))
        .extracting(Answer::status)
        .containsExactly(201, 201, 409);
  }
}
