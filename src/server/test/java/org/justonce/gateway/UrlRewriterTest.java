package org.justonce.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.idempotency.replay.StoredResponse;

class UrlRewriterTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /api | Location           | http://shop/api/1?a                     | /gateway/s/1?a
          /api | Location           | /api                                    | /gateway/s
          /api | Location           | /apis/1                                 | /apis/1
          ''   | Location           | /1                                      | /gateway/s/1
          ''   | Location           | /gateway/s/1                            | /gateway/s/1
          ''   | Location           | //other/1                               | //other/1
          ''   | Location           | http://shop.example/1                   | http://shop.example/1
          ''   | Location           | http://shop:81/1                        | http://shop:81/1
          ''   | Location           | 1                                       | 1
          /api | Link               | <http://SHOP:80/api/2>; rel=a, </api/3> | <https://front/gateway/s/2>; rel=a, </gateway/s/3>
          /api | Content-Location   | /api/1                                  | /gateway/s/1
          /api | Operation-Location | http://shop/api/jobs/1                  | https://front/gateway/s/jobs/1
          /api | Refresh            | 5; URL=/api/1                           | 5; URL=/gateway/s/1
          /api | X-Folder           | /api/1                                  | /api/1
          /api | Set-Cookie         | a=/api; Domain=shop; Path=/api/cart     | a=/api; Path=/gateway/s/cart
          ''   | Set-Cookie         | a=1; Path=/; Secure                     | a=1; Path=/; Secure
          """)
  void onlyUrlsUnderTheUpstreamBaseUrlAreRewrittenToTheGateway(
      String base, String header, String value, String expected) {
    assertThat(
            new UrlRewriter(URI.create("http://shop" + base), "https://front", "/gateway/s")
                .rewrite(new StoredResponse.Header(header, value))
                .value())
        .isEqualTo(expected);
  }
}
