package org.justonce.console.page;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.AmountRule;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * Collects a form's input as the JSON body of an API command, so that console and API validate by
 * the same rules. Empty fields are omitted.
 */
public final class FormFields {

  private final JsonObjectBuilder json = JSON.createObjectBuilder();

  /** For each amount field, the function that rewrites its validation error for operators. */
  private final Map<String, Function<FieldError, String>> amountErrors = new HashMap<>();

  /** Returns the submitted value of a plain HTML field, or an empty string. */
  public static String submitted(String name) {
    return Objects.toString(ConsolePage.request().getParameter(name), "").strip();
  }

  /** Returns the choice that was submitted in a field of {@code amount-rule.xhtml}. */
  public static AmountRule submittedRule(String name) {
    return switch (submitted(name)) {
      case "PART_PAYMENT" -> AmountRule.PART_PAYMENT;
      case "ACCEPT_DIFFERENCE" -> AmountRule.ACCEPT_DIFFERENCE;
      default -> AmountRule.MUST_FIT;
    };
  }

  public FormFields with(String name, String text) {
    if (text != null && !text.isEmpty()) {
      json.add(name, text);
    }
    return this;
  }

  /** Adds an integer as a JSON number. Other input stays a string, which validation rejects. */
  public FormFields withNumber(String name, String text) {
    if (text != null && text.matches("-?[0-9]{1,40}")) {
      json.add(name, new BigInteger(text));
      return this;
    }
    return with(name, text);
  }

  /** Adds a decimal amount, converted to minor units of the currency. */
  public FormFields withAmount(String name, String text, String currency) {
    Optional<BigInteger> minor =
        Optional.ofNullable(text).flatMap(typed -> Amounts.parseMinor(typed, currency));
    if (minor.isEmpty()) {
      amountErrors.put(name, error -> Amounts.invalidAmountMessage(currency));
      return with(name, text);
    }
    amountErrors.put(name, error -> Amounts.formatIntegers(error.detail(), currency));
    json.add(name, minor.get());
    return this;
  }

  public FormFields with(String name, boolean value) {
    json.add(name, value);
    return this;
  }

  public FormFields with(String name, List<String> texts) {
    JsonArrayBuilder array = JSON.createArrayBuilder();
    texts.forEach(array::add);
    json.add(name, array);
    return this;
  }

  /** Adds an array of objects, unless the list is empty. */
  public FormFields withObjects(String name, List<FormFields> objects) {
    if (!objects.isEmpty()) {
      json.add(
          name,
          JSON.createArrayBuilder(objects.stream().map(object -> object.json.build()).toList()));
    }
    return this;
  }

  public RequestDocument document() {
    return new RequestDocument(json.build());
  }

  /**
   * Parses the fields as a command.
   *
   * @throws ProblemException 422 {@code validation-failed}, with amounts formatted as decimals
   */
  public <T> T read(Function<RequestDocument, T> parser) {
    try {
      return parser.apply(document());
    } catch (ProblemException e) {
      List<FieldError> errors = e.problem().errors();
      throw errors.isEmpty()
          ? e
          : new ProblemException(
              Problem.validation(errors.stream().map(this::withFormattedAmounts).toList()));
    }
  }

  private FieldError withFormattedAmounts(FieldError error) {
    return error.code().equals("required") || !amountErrors.containsKey(error.field())
        ? error
        : new FieldError(error.field(), error.code(), amountErrors.get(error.field()).apply(error));
  }
}
