package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests that unknown query parameters are ignored and listed in a response header. */
class IgnoredParametersIT {

  private static final String HEADER = "Justonce-Ignored-Parameters";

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
  void theHeaderNamesEachUnknownParameterOnce(String query, String expectedHeader) {
    Answer response = shop.get(Api.ORDERS + query).send();

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.header(HEADER).orElse(null)).isEqualTo(expectedHeader);
  }

  @Test
  void theHeaderStaysShort() {
    String manyParameters =
        IntStream.range(0, 300).mapToObj(i -> "&p" + i).collect(Collectors.joining());

    Answer response = shop.get(Api.ORDERS + "?" + "a".repeat(2000) + manyParameters).send();

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.header(HEADER).orElseThrow())
        .startsWith("p0, p1, ")
        .endsWith(", (more)")
        .hasSizeLessThanOrEqualTo(520);
  }

  @Test
  void replaysAndRejectionsAlsoHaveTheHeader() {
    String key = UUID.randomUUID().toString();
    String path = Api.ORDERS + "?dryRun=true";
    String order = Api.orderBody(TestArchive.sku(0), 1);

    Answer first = shop.post(path, order).key(key).send();
    Answer replay = shop.post(path, order).key(key).send();
    Answer conflict = shop.post(path, "{}").key(key).send();

    assertThat(replay.isReplay()).isTrue();
    assertThat(List.of(first, replay, conflict))
        .allMatch(response -> response.headers(HEADER).equals(List.of("dryRun")))
        .extracting(Answer::status)
        .containsExactly(201, 201, 409);
  }
}
