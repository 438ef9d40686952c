package org.justonce.provider.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.RequestDocumentReader;
import org.justonce.order.command.PlaceOrder;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.ProblemException;

/** Tests that invalid fields of orders, payments and payment requests are reported by path. */
class InvalidFieldsTest {

  private static final String SKU = "tea";

  private static String orderJson(String currency, String line) {
    return "{\"currency\":%s,\"lines\":[%s]}".formatted(currency, line);
  }

  private static String lineJson(String sku, String quantity) {
    return "{\"sku\":\"%s\",\"quantity\":%s}".formatted(sku, quantity);
  }

  private static RequestDocument parseOrder(String body) {
    return parseInvalid(body, PlaceOrder::read);
  }

  private static RequestDocument parsePaymentRequest(String provider) {
    return parseInvalid("{\"provider\":\"" + provider + "\"}", RequestPayment::read);
  }

  private static RequestDocument parsePayment(
      String provider, String reference, String amount, String currency) {
    return parseInvalid(
        "{\"provider\":%s,\"providerRef\":%s,\"amountMinor\":%s,\"currency\":%s}"
            .formatted(provider, reference, amount, currency),
        document -> {
          PaymentFact.read(document, "order");
          document.throwIfInvalid();
        });
  }

  private static RequestDocument parseInvalid(String body, Consumer<RequestDocument> parser) {
    RequestDocument document = RequestDocumentReader.required(body.getBytes(UTF_8));
    assertThatThrownBy(() -> parser.accept(document)).isInstanceOf(ProblemException.class);
    return document;
  }

  private static List<String> errors(RequestDocument document) {
    return document.errors().stream().map(error -> error.field() + " " + error.code()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "1e400          | wrong-type",
        "-1e400         | wrong-type",
        "1E2            | wrong-type",
        "1e-2           | wrong-type",
        "2.0            | wrong-type",
        "1e999999999    | wrong-type",
        "1e-999999999   | wrong-type",
        "\"2\"          | wrong-type",
        "[1]            | wrong-type",
        "{}             | wrong-type",
        "true           | wrong-type",
        "null           | required",
        "-0             | range",
        "0              | range",
        "-1             | range",
        "18446744073709551617 | range",
        "-9223372036854775809 | range"
      })
  void aNumberThatIsNotAPositiveIntegerIsRejected(String number, String code) {
    assertThat(errors(parseOrder(orderJson("\"EUR\"", lineJson(SKU, number)))))
        .containsExactly("lines[0].quantity " + code);
    assertThat(errors(parsePayment("\"demo\"", "\"r\"", number, "\"EUR\"")))
        .containsExactly("amountMinor " + code);
  }

  @ParameterizedTest
  @CsvSource({
    "EU,   unknown-currency",
    "XYZ,  unknown-currency",
    "XXX,  unknown-currency",
    "XTS,  unknown-currency",
    "XAU,  unknown-currency",
    "'',   length",
    "EURO, length",
    "\\u0045UR\\u0000, length",
    "EU\\ud800, unknown-currency"
  })
  void anUnknownCurrencyCodeIsRejected(String currency, String code) {
    assertThat(errors(parseOrder(orderJson("\"" + currency + "\"", lineJson(SKU, "1")))))
        .containsExactly("currency " + code);
    assertThat(errors(parsePayment("\"demo\"", "\"r\"", "100", "\"" + currency + "\"")))
        .containsExactly("currency " + code);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        " a|form",
        "a |form",
        "a\\u0000|form",
        "\\n|form",
        "a\\u007f|form",
        "\\ud800|form",
        "a\\udc00b|form",
        "''|length"
      })
  void aStringThatCannotBeStoredSafelyIsRejected(String text, String code) {
    assertThat(errors(parseOrder(orderJson("\"EUR\"", lineJson(text, "1")))))
        .containsExactly("lines[0].sku " + code);
    assertThat(errors(parsePayment("\"demo\"", "\"" + text + "\"", "100", "\"EUR\"")))
        .containsExactly("providerRef " + code);
    assertThat(errors(parsePaymentRequest(text))).containsExactly("provider " + code);
  }
}
