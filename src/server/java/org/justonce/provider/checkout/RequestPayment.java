package org.justonce.provider.checkout;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.DueResult;
import org.justonce.payment.ProviderName;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.WebAddress;
import org.justonce.text.StoredText;

/**
 * The command to create a provider's hosted checkout page, on which the customer pays an order.
 *
 * @param provider {@code [a-z0-9-]}, 1 to 32 characters
 * @param returnUrl where the customer goes after paying; null for none
 * @param cancelUrl where the customer goes without having paid; null for none
 * @param locale the language of the payment page, such as {@code de-AT}; null for none
 */
public record RequestPayment(
    @NotNull @Size(min = 1, max = ProviderName.MAX_LENGTH) @ProviderName String provider,
    @Size(min = 1, max = 2048)
        @StoredText
        @WebAddress(secure = true, message = RequestPayment.URL_ERROR)
        String returnUrl,
    @Size(min = 1, max = 2048)
        @StoredText
        @WebAddress(secure = true, message = RequestPayment.URL_ERROR)
        String cancelUrl,
    @Size(min = 2, max = 35) @LanguageTag String locale) {

  private static final String URL_ERROR = "must be an https URL, or an http URL on loopback";

  /** Throws a {@link ProblemException}, 422 {@code validation-failed}, for an invalid document. */
  static RequestPayment read(RequestDocument document) {
    RequestPayment command =
        new RequestPayment(
            document.text("provider"),
            document.optionalText("returnUrl"),
            document.optionalText("cancelUrl"),
            document.optionalText("locale"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }

  /** Encodes the URLs before they are stored, so that nodes of any release retry alike; or 422. */
  RequestPayment encodedFor(PaymentProvider target) {
    return new RequestPayment(
        provider,
        encode(target, "returnUrl", returnUrl),
        encode(target, "cancelUrl", cancelUrl),
        locale);
  }

  private static String encode(PaymentProvider target, String field, String url) {
    if (url == null) {
      return null;
    }
    FieldError error =
        new FieldError(field, "form", "has a host or length that this provider rejects");
    return target
        .encodeReturnUrl(url)
        .orElseThrow(() -> new ProblemException(Problem.validation(List.of(error))));
  }

  /** Builds the JSON body of the request to the provider. */
  String body(String orderId, DueResult.Due due) {
    JsonObjectBuilder body =
        JSON.createObjectBuilder()
            .add("orderId", orderId)
            .add("amountMinor", due.amountMinor())
            .add("currency", due.currency());
    addIfPresent(body, "returnUrl", returnUrl);
    addIfPresent(body, "cancelUrl", cancelUrl);
    addIfPresent(body, "locale", locale);
    addIfPresent(body, "capture", due.manualCapture() ? "manual" : null);
    return body.build().toString();
  }

  private static void addIfPresent(JsonObjectBuilder body, String name, String value) {
    if (value != null) {
      body.add(name, value);
    }
  }
}
