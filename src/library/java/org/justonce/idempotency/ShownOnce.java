package org.justonce.idempotency;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * A JSON object that shows secrets once, as the entity of an answer: whoever gets the first answer
 * gets them. What is recorded of it, and so every replay, has null in their place. Its member
 * {@code shown} says whether they were shown before.
 *
 * <p>Whoever loses the first answer has lost the secrets, since they are nowhere else: an operation
 * that makes some should have another one that replaces them. Headers, and all other members, are
 * recorded as they are. Without a key, and in an operation that is not protected, nothing is
 * recorded and every answer shows its secrets.
 */
public final class ShownOnce implements StreamingOutput {

  private static final String SHOWN = "shown";

  private final JsonObject answer;
  private final Set<String> secrets;

  private ShownOnce(JsonObject answer, Set<String> secrets) {
    this.answer = answer;
    this.secrets = secrets;
  }

  /**
   * The answer with its secrets.
   *
   * @param answer without a member {@code shown}
   * @param secrets the names of the members that are shown once, at least one
   * @throws IllegalArgumentException when the answer has no such member, or has a {@code shown}
   */
  public static ShownOnce of(JsonObject answer, String... secrets) {
    Set<String> names = Set.of(secrets);
    if (names.isEmpty() || !answer.keySet().containsAll(names) || answer.containsKey(SHOWN)) {
      throw new IllegalArgumentException(
          "the answer must have the members "
              + names
              + " and no member 'shown', but has "
              + answer.keySet());
    }
    return new ShownOnce(answer, names);
  }

  /** Writes the answer with its secrets. */
  @Override
  public void write(OutputStream out) throws IOException {
    out.write(shown());
  }

  private byte[] shown() {
    return bytes(JSON.createObjectBuilder(answer).add(SHOWN, false));
  }

  /**
   * A body that contains this answer, such as an envelope, without the secrets. Empty if the
   * application has encoded the answer, so that the secrets cannot be found.
   */
  Optional<byte[]> redactIn(byte[] body) {
    String octets = new String(body, StandardCharsets.ISO_8859_1);
    String shown = new String(shown(), StandardCharsets.ISO_8859_1);
    String redacted = new String(recorded(), StandardCharsets.ISO_8859_1);
    return octets.contains(shown)
        ? Optional.of(octets.replace(shown, redacted).getBytes(StandardCharsets.ISO_8859_1))
        : Optional.empty();
  }

  /** The answer as it is recorded, without its secrets. */
  byte[] recorded() {
    JsonObjectBuilder redacted = JSON.createObjectBuilder(answer);
    secrets.forEach(name -> redacted.add(name, JsonValue.NULL));
    return bytes(redacted.add(SHOWN, true));
  }

  private static byte[] bytes(JsonObjectBuilder json) {
    return json.build().toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Without any value. */
  @Override
  public String toString() {
    return "ShownOnce" + secrets;
  }
}
