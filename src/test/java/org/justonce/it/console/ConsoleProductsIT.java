package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;

/** Somebody makes a product in the console, fills its shelf and takes it out of the shop. */
@ExtendWith(TestBedExtension.class)
@Tag("proof")
class ConsoleProductsIT {

  private final String sku = "tea & co. " + UUID.randomUUID();
  private final String address = "product.xhtml?sku=" + encode(sku);
  private final Site site;
  private final ConsolePages operator;

  ConsoleProductsIT(TestBed bed) {
    this.site = bed.onPostgres();
    this.operator = ConsolePages.of(site, Api.OPERATOR);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private Answer send(String page, String form, Map<String, String> fields) {

    Map<String, String> all = new LinkedHashMap<>();
    fields.forEach((name, value) -> all.put(form + ":" + name, value));
    return operator.submit(page, form, "do", all);
  }

  private Answer make() {
    return send(
        "products.xhtml",
        "create",
        Map.of("sku", sku, "name", "Green tea", "price", "4,90", "currency", "eur"));
  }

  private Answer move(String quantity, String reference) {
    return send(address, "movement", Map.of("quantity", quantity, "reference", reference));
  }

  @Test
  void aProductIsMadeFilledAndWithdrawn() {
    Answer made = make();
    assertThat(made.header("Location").orElseThrow()).endsWith(address);
    assertThat(move("50", "delivery-1").status()).isEqualTo(302);
    assertThat(move("-2", "broken").status()).isEqualTo(302);
    assertThat(move("50", "delivery-1").status()).isEqualTo(302);
    assertThat(operator.open(address).text())
        .contains("<dt>Price</dt><dd>€4.90</dd>", "value=\"4.90\"")
        .contains("<dt>Available</dt><dd>48</dd>")
        .contains("delivery-1");
    assertThat(site.acme().order(sku, 1).send().status()).isEqualTo(201);

    assertThat(send(address, "withdrawal", Map.of()).status()).isEqualTo(302);
    assertThat(operator.open("products.xhtml?search=" + encode(sku)).text())
        .contains("Withdrawn", "Green tea");
    assertThat(site.acme().order(sku, 1).send().summary()).isEqualTo("422 unknown-sku");
  }

  @Test
  void whatIsWrongIsSaidAndWhatWasTypedStays() {
    assertThat(
            send("products.xhtml", "create", Map.of("sku", sku, "name", "Tea", "price", "1.490,00"))
                .text())
        .contains("Price must be an amount such as 12.90", "Currency is required")
        .contains("value=\"1.490,00\"");
    make();
    assertThat(make().text()).contains("A product with this SKU already exists");
    assertThat(move("-1", "x").text())
        .contains("Not enough stock", "action=\"" + address)
        .contains("value=\"-1\"", "value=\"Green tea\"", "value=\"4.90\"");
  }

  @Test
  void aProductThatIsNotThereIsSaidSo() {
    assertThat(operator.open(address).text()).contains("No product has this SKU");
  }
}
