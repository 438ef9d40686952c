package org.justonce.demo.provider;

import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Jsons;
import org.justonce.demo.web.Request;

/** Reads the JSON of a call to the provider's API. Bad input throws an {@link HttpError}. */
final class Fields {

  private Fields() {}

  static JsonObject of(Request request) {
    try {
      return Jsons.parse(request.body());
    } catch (JsonException e) {
      throw new HttpError(400, "The body must be a JSON object.");
    }
  }

  static String string(JsonObject body, String name) {
    if (body.get(name) instanceof JsonString value) {
      return value.getString();
    }
    throw new HttpError(422, name + " must be a string.");
  }

  static long amountMinor(JsonObject body) {
    if (body.get("amountMinor") instanceof JsonNumber amount
        && amount.toString().matches("[1-9][0-9]{0,17}")) {
      return amount.longValueExact();
    }
    throw new HttpError(422, "amountMinor must be a whole number above 0.");
  }
}
