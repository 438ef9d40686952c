package org.justonce.provider.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.FieldError;
import org.justonce.platform.ProblemException;
import org.justonce.provider.checkout.RequestPayment;

/** Tests that the URLs and strings of a payment request reach Stripe in a form that it accepts. */
class StripeParametersTest extends ShopFixture {

  private static final String SHOP = "https://shop.example/";

  private String order;

  @BeforeEach
  void placeOrder() {
    shop.reset(List.of("stripe", "acme-pay"));
    order = shop.placeOrder();
  }

  private void request(String returnUrl, String cancelUrl) {
    assertThat(shop.requestPayment(order, new RequestPayment("stripe", returnUrl, cancelUrl, null)))
        .isPresent();
  }

  private List<String> storedRequests() {
    return shop.services.queryStrings("SELECT body FROM payment_attempt WHERE order_id = ?", order);
  }

  private void assertRejected(String returnUrl, String cancelUrl, String... fields) {
    assertThatThrownBy(() -> request(returnUrl, cancelUrl))
        .isInstanceOfSatisfying(
            ProblemException.class,
            rejection -> {
              assertThat(rejection.problem().status()).isEqualTo(422);
              assertThat(rejection.problem().errors())
                  .extracting(FieldError::field)
                  .containsExactly(fields);
            });
  }

  @ParameterizedTest
  @CsvSource({
    "bücher?q=😀#é, b%C3%BCcher?q=%F0%9F%98%80#%C3%A9",
    "e\u0301/%C3%A9, e%CC%81/%C3%A9",
    "{shop}/{CHECKOUT_SESSION_ID}#a[0]?{b}, %7Bshop%7D/{CHECKOUT_SESSION_ID}#a%5B0%5D?%7Bb%7D",
    "a?id={CHECKOUT_SESSION_ID}&b[]={c}+%20, a?id={CHECKOUT_SESSION_ID}&b[]={c}+%20"
  })
  void onlyWhatStripeRejectsInAUrlIsEncoded(String path, String encoded) {
    request(SHOP + path, "http://[::1]:8080/" + path);
    assertThat(shop.stripeApi.lastForm())
        .containsEntry("success_url", SHOP + encoded)
        .containsEntry("cancel_url", "http://[::1]:8080/" + encoded);
    assertThat(storedRequests())
        .as("what a node of any release sends in a retry")
        .singleElement()
        .asString()
        .contains(SHOP + encoded);
  }

  @Test
  void aUrlThatCannotBeEncodedIsRejectedBeforeAnAttemptBegins() {
    String longest = SHOP + "ü".repeat(829) + "12345";
    assertRejected(longest + "6", SHOP, "returnUrl");
    assertRejected(SHOP, "https://{tenant}.shop.example/", "cancelUrl");
    assertRejected("https://[fe80::1%eth0]/", SHOP, "returnUrl");
    assertThat(storedRequests()).isEmpty();
    request(longest, "https://j%C3%B6rg:ä@shop.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"iw-IL", "zh-min-nan", "abcdefgh-x-12345678", "de-u-co-phonebk"})
  void theLongestReferenceAndAnUnusualLocaleAreAccepted(String locale) {
    String reference = "😀<&=%{".repeat(9) + "x";
    String body = "{'currency':'EUR','reference':'%s','lines':[{'sku':'%s','quantity':1}]}";
    shop.place(body.replace('\'', '"').formatted(reference, TestedShop.SKU));
    order =
        shop.services
            .queryStrings("SELECT id FROM customer_order WHERE reference = ?", reference)
            .get(0);

    shop.requestPayment(order, new RequestPayment("stripe", SHOP, null, locale));

    assertThat(shop.stripeApi.lastForm())
        .containsEntry("payment_intent_data[description]", "Order " + reference);
  }

  @Test
  void anotherProviderGetsTheUrlAsItIs() {
    shop.requestPayment(order, new RequestPayment("acme-pay", SHOP + "bücher/{id}", null, null));
    assertThat(storedRequests()).singleElement().asString().contains(SHOP + "bücher/{id}");
  }
}
