package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Proxies;

class SenderTest {

  private static HttpServletRequest request(String site, String origin, String host) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Sec-Fetch-Site", site);
    headers.put("Origin", origin);
    return Proxies.of(
        HttpServletRequest.class,
        (request, method, arguments) ->
            method.getName().equals("getRequestURL")
                ? new StringBuffer("http://" + host + "/admin/login.xhtml")
                : headers.get(arguments[0]));
  }

  @ParameterizedTest
  @CsvSource({
    ", , shop.test",
    "same-origin, https://shop.test, shop.test",
    "same-origin, https://shop.test, inside:9080",
    "none, , shop.test",
    ", https://shop.test, shop.test",
    ", https://shop.test:443, Shop.Test",
    ", http://shop.test, shop.test:80",
    ", http://127.0.0.1:9080, 127.0.0.1:9080"
  })
  void theConsolesOwnPagesAndWhatIsNoBrowserAreTaken(String site, String origin, String host) {
    assertThat(Sender.isAnotherSite(request(site, origin, host))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "cross-site, , shop.test",
    "same-site, https://blog.shop.test, shop.test",
    "cross-site, https://shop.test, shop.test",
    "'', , shop.test",
    "made-up, , shop.test",
    ", https://evil.test, shop.test",
    ", https://shop.test.evil.test, shop.test",
    ", https://shop.test:8443, shop.test",
    ", http://127.0.0.1:9081, 127.0.0.1:9080",
    ", null, shop.test",
    ", '', shop.test",
    ", https://user@shop.test, shop.test",
    ", '::', shop.test"
  })
  void anotherSiteIsKnownByWhatTheBrowserSaysOfIt(String site, String origin, String host) {
    assertThat(Sender.isAnotherSite(request(site, origin, host))).isTrue();
  }
}
