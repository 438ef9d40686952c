package org.justonce.paging;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageResponseTest {

  @ParameterizedTest
  @CsvSource({
    "http://forged.example/api/v1/orders, /api/v1/orders?limit=2&after=c",
    "http://h/shop/api?status=&limit=2&after=b&status=PAID, /shop/api?status=&status=PAID&limit=2&after=c",
    "http://h/api?%61fter=b&reference=a%26b+%3E&reference=d, /api?reference=a%26b+%3E&reference=d&limit=2&after=c",
    "http://h//other.example/ä?search=ö, /other.example/%C3%A4?search=%C3%B6&limit=2&after=c"
  })
  void theNextPageHasTheRequestsPathAndFilters(URI request, String next) {
    assertThat(PageResponse.nextPageUri(request, 2, "c")).isEqualTo(next);
  }
}
