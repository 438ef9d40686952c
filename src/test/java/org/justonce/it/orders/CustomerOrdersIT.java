package org.justonce.it.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Builds "my orders" as a shop does, on a server with the default searchable keys. */
class CustomerOrdersIT {

  private final String surname = "Z" + UUID.randomUUID().toString().replace("-", "");
  private final String email = "ann+" + surname + "@example.org";
  private final String byEmail = "?email=" + URLEncoder.encode(email, UTF_8);
  private final String sku = surname;
  private final Site site;

  CustomerOrdersIT(TestBed bed) {
    site = bed.onPostgres();
    nameProduct("Mug");
    site.as(Api.OPERATOR).moveStock(sku, 9, "delivery").send().assertStatus(201);
  }

  private void nameProduct(String name) {
    String product = "{\"name\":\"" + name + "\",\"currency\":\"EUR\",\"priceMinor\":100}";
    site.as(Api.OPERATOR)
        .call("PUT", "/api/v1/products/" + sku, product.getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
  }

  private Answer place(Api shop, int quantity, String key) {
    String body =
        """
        {"currency":"EUR","lines":[{"sku":"%s","quantity":%d}],
         "metadata":{"email":"%s","name":"Ann %s","company":"%4$s Ltd"}}""";
    return shop.post(Api.ORDERS, body.formatted(sku, quantity, email, surname))
        .key(key + surname)
        .send();
  }

  private static List<String> ids(Answer page) {
    return page.items().stream().map(order -> order.getString("id")).toList();
  }

  private List<String> acmeFinds(String query) {
    return ids(site.acme().get(Api.ORDERS + query).send());
  }

  @Test
  void aShopPagesThroughItsCustomersOrdersAndAnOperatorSeesThoseOfAllTenants() {
    JsonObject first = place(site.acme(), 1, "first").json();
    String second = place(site.acme(), 1, "second").orderId();
    String elsewhere = place(site.globex(), 1, "elsewhere").orderId();
    site.acme().newOrder();
    String firstId = first.getString("id");
    Instant firstAt = Instant.parse(first.getString("createdAt"));
    LocalDate day = LocalDate.ofInstant(firstAt, ZoneOffset.UTC);

    Answer page = site.acme().get(Api.ORDERS + byEmail + "&limit=1").send();
    String next = page.header("Link").orElseThrow().replaceAll("<|>.*", "");

    assertThat(ids(page)).containsExactly(second);
    assertThat(ids(site.acme().get(next).send())).containsExactly(firstId);
    assertThat(acmeFinds("?metadata.company=" + surname + "+LTD&from=" + day))
        .containsExactly(second, firstId);
    assertThat(acmeFinds(byEmail + "&to=" + firstAt)).containsExactly(firstId);
    assertThat(acmeFinds(byEmail + "&to=" + day.minusDays(1))).isEmpty();
    Api operator = site.as(Api.OPERATOR);
    assertThat(ids(operator.get(Api.ADMIN_ORDERS + byEmail + "&from=" + firstAt).send()))
        .containsExactly(elsewhere, second, firstId);
    assertThat(ids(operator.get(Api.ADMIN_ORDERS + byEmail + "&tenant=globex").send()))
        .containsExactly(elsewhere);
    assertThat(ConsolePages.of(site, Api.OPERATOR).open("search.xhtml?q=" + surname).text())
        .contains(firstId, second, elsewhere, email);
  }

  @Test
  void aFilterThatCannotWorkIsRejectedInBothApis() {
    for (String query : List.of("?metadata.phone=1", "?email=" + email)) {
      assertThat(site.acme().get(Api.ORDERS + query).send().summary())
          .as(query)
          .isEqualTo("422 validation-failed")
          .isEqualTo(site.as(Api.OPERATOR).get(Api.ADMIN_ORDERS + query).send().summary());
    }
    for (String query : List.of("?email=", "?email", "?metadata.name=+", "?status.x=1")) {
      assertThat(site.acme().get(Api.ORDERS + query).send().summary())
          .as(query)
          .isEqualTo("400 invalid-parameter")
          .isEqualTo(site.as(Api.OPERATOR).get(Api.ADMIN_ORDERS + query).send().summary());
    }
  }

  @Test
  void aPollSeesAReturnUnderTheNameThatWasBoughtAndARetryGetsTheFirstResponse() {
    Answer placed = place(site.acme(), 3, "first");
    String path = Api.ORDERS + "/" + placed.orderId();
    site.acme()
        .post(
            path + "/payments",
            "{\"provider\":\"bank\",\"providerRef\":\"%s\",\"amountMinor\":300,\"currency\":\"EUR\"}"
                .formatted(surname))
        .send()
        .assertStatus(201);
    String paidTag = site.acme().get(path).send().header("ETag").orElseThrow();

    nameProduct("Cup");
    String oneMug = "{\"amountMinor\":0,\"returnLines\":[{\"sku\":\"%s\",\"quantity\":1}]}";
    site.acme().post(path + "/refunds", oneMug.formatted(sku)).key(sku).send().assertStatus(201);

    Answer poll = site.acme().get(path).header("If-None-Match", paidTag).send().assertStatus(200);
    JsonObject line = poll.json().getJsonArray("lines").getJsonObject(0);
    assertThat(line.getString("name")).isEqualTo("Mug");
    assertThat(line.getInt("returnedQuantity")).isEqualTo(1);
    assertThat(place(site.acme(), 3, "first").body()).isEqualTo(placed.body());
    assertThat(
            ConsolePages.of(site, Api.OPERATOR).open("order.xhtml?id=" + placed.orderId()).text())
        .contains("Mug", "1 returned", "0 of 2")
        .doesNotContain("Cup");
  }

  @Test
  void aShortageIsInTheRejectionAndInItsReplay() {
    Answer rejected = place(site.acme(), 10, "many");

    assertThat(rejected.json().get("shortages"))
        .hasToString("[{\"sku\":\"%s\",\"requested\":10,\"available\":9}]".formatted(sku));
    assertThat(place(site.acme(), 10, "many").body()).isEqualTo(rejected.body());
  }
}
