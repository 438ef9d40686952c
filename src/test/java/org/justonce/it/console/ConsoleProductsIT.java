package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests creating, stocking and withdrawing a product in the console. */
@Tag("proof")
class ConsoleProductsIT {

  private final String sku = "tea & co. " + UUID.randomUUID();
  private final String productPage = "product.xhtml?sku=" + ConsolePages.encode(sku);
  private final Site app;
  private final ConsolePages operator;

  ConsoleProductsIT(TestBed bed) {
    this.app = bed.onPostgres();
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  private Answer submit(String page, String form, Map<String, String> fields) {

    Map<String, String> all = new LinkedHashMap<>();
    fields.forEach((name, value) -> all.put(form + ":" + name, value));
    return operator.submit(page, form, "do", all);
  }

  private Answer createProduct() {
    return submit(
        "products.xhtml",
        "create",
        Map.of("sku", sku, "name", "Green tea", "price", "4,90", "currency", "eur"));
  }

  private Answer moveStock(String quantity, String reference) {
    return submit(productPage, "movement", Map.of("quantity", quantity, "reference", reference));
  }

  @Test
  void aProductIsCreatedStockedAndWithdrawn() {
    Answer creation = createProduct();
    assertThat(creation.header("Location").orElseThrow()).endsWith(productPage);
    assertThat(moveStock("50", "delivery-1").status()).isEqualTo(302);
    assertThat(moveStock("-2", "broken").status()).isEqualTo(302);
    assertThat(moveStock("50", "delivery-1").status()).isEqualTo(302);
    assertThat(operator.open(productPage).text())
        .contains("<p class=\"lead\">€4.90", "value=\"4.90\"")
        .contains("<dt>Available</dt><dd>48</dd>")
        .contains("delivery-1");
    assertThat(app.acme().order(sku, 1).send().status()).isEqualTo(201);

    assertThat(submit(productPage, "withdrawal", Map.of()).status()).isEqualTo(302);
    assertThat(operator.open("products.xhtml?search=" + ConsolePages.encode(sku)).text())
        .contains("Withdrawn", "Green tea");
    assertThat(app.acme().order(sku, 1).send().summary()).isEqualTo("422 unknown-sku");
  }

  @Test
  void aRejectedFormShowsItsErrorsAndKeepsItsInput() {
    Map<String, String> fields = Map.of("sku", sku, "name", "Tea", "price", "1.490,00");
    assertThat(submit("products.xhtml", "create", fields).text())
        .contains("Price must be an amount such as 12.90", "Currency is required")
        .contains("value=\"1.490,00\"");
    createProduct();
    assertThat(createProduct().text()).contains("A product with this SKU already exists");
    assertThat(moveStock("-1", "x").text())
        .contains("Not enough stock", "action=\"" + productPage)
        .contains("value=\"-1\"", "value=\"Green tea\"", "value=\"4.90\"");
  }

  @Test
  void anUnknownSkuShowsAnError() {
    assertThat(operator.open(productPage).text()).contains("No product has this SKU");
  }
}
