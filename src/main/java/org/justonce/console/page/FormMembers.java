package org.justonce.console.page;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;

/**
 * What somebody has typed into the form of a command, as the API would have received it: so both
 * are read and refused by the same rules. A field that is left empty is absent.
 */
public final class FormMembers {

  private final JsonObjectBuilder json = JSON.createObjectBuilder();

  /** What the operator is told of an amount, by its member. */
  private final Map<String, Function<FieldError, String>> amounts = new HashMap<>();

  public FormMembers with(String name, String text) {
    if (text != null && !text.isEmpty()) {
      json.add(name, text);
    }
    return this;
  }

  /**
   * A text of 1 to 40 digits, with or without a minus, is a number; any other stays a text, and is
   * refused as one.
   */
  public FormMembers withNumber(String name, String text) {
    if (text != null && text.matches("-?[0-9]{1,40}")) {
      json.add(name, new BigInteger(text));
      return this;
    }
    return with(name, text);
  }

  /** An amount of money, which the API has in minor units of the currency. */
  public FormMembers withAmount(String name, String text, String currency) {
    Optional<BigInteger> minor =
        Optional.ofNullable(text).flatMap(typed -> Amounts.minor(typed, currency));
    if (minor.isEmpty()) {
      amounts.put(name, error -> Amounts.rule(currency));
      return with(name, text);
    }
    amounts.put(name, error -> Amounts.inWords(error.detail(), currency));
    json.add(name, minor.get());
    return this;
  }

  public FormMembers with(String name, boolean truth) {
    json.add(name, truth);
    return this;
  }

  public FormMembers with(String name, List<String> texts) {
    JsonArrayBuilder array = JSON.createArrayBuilder();
    texts.forEach(array::add);
    json.add(name, array);
    return this;
  }

  /** Objects that were typed in likewise; none are absent. */
  public FormMembers withObjects(String name, List<FormMembers> objects) {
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
   * Reads the command that the members are.
   *
   * @throws ProblemException 422 {@code validation-failed}; amounts in it are as operators type
   *     them
   */
  public <T> T read(Function<RequestDocument, T> command) {
    try {
      return command.apply(document());
    } catch (ProblemException e) {
      List<FieldError> errors = e.problem().errors();
      throw errors.isEmpty()
          ? e
          : new ProblemException(Problem.validation(errors.stream().map(this::inWords).toList()));
    }
  }

  private FieldError inWords(FieldError error) {
    return error.code().equals("required") || !amounts.containsKey(error.field())
        ? error
        : new FieldError(error.field(), error.code(), amounts.get(error.field()).apply(error));
  }
}
