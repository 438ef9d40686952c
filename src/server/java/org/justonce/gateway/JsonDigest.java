package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.security.MessageDigest;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.justonce.text.Sha256;

/**
 * Hashes one JSON document. The hash of a value covers its kind, and its text or the hashes of its
 * items or sorted fields. Idempotency records hold the result, so it must never change.
 */
final class JsonDigest {

  /** Larger JSON is hashed as bytes, because the parser holds each string in memory. */
  static final int MAX_BYTES = 4 << 20;

  private static final int MAX_DEPTH = 100;

  /** Sorting fields takes up to 15 times a document's size, so large documents take turns. */
  private static final Semaphore BYTES_IN_PROGRESS = new Semaphore(5 * MAX_BYTES / 2);

  private static final int SMALL_DOCUMENT_BYTES = 64 << 10;

  /** Short values cost the most for their size and repeat the most, so their hashes are cached. */
  private static final int MAX_CACHED_LENGTH = 3;

  private static final int MAX_CACHED_VALUES = 2_000;

  private static final Map<Event, byte[]> KIND_PREFIXES = new EnumMap<>(Event.class);

  static {
    for (Event kind : Event.values()) {
      KIND_PREFIXES.put(kind, ContentDigest.framed(kind.name()));
    }
  }

  private final JsonParser parser;
  private final MessageDigest[] digestsByDepth = new MessageDigest[MAX_DEPTH + 1];
  private final Map<Event, Map<String, byte[]>> cache = new EnumMap<>(Event.class);

  private JsonDigest(JsonParser parser) {
    this.parser = parser;
  }

  /** Throws a runtime exception if the document is malformed, ambiguous or nested too deeply. */
  static byte[] of(InputStream in, int length) {
    int permits = length <= SMALL_DOCUMENT_BYTES ? 0 : length;
    BYTES_IN_PROGRESS.acquireUninterruptibly(permits);
    try (JsonParser parser = JSON.createParser(new InputStreamReader(in, UTF_8.newDecoder()))) {
      byte[] hash = new JsonDigest(parser).ofValue(parser.next(), 0);
      if (parser.hasNext()) {
        throw new JsonException("more than one value");
      }
      return hash;
    } finally {
      BYTES_IN_PROGRESS.release(permits);
    }
  }

  private byte[] ofValue(Event kind, int depth) {
    if (depth > MAX_DEPTH) {
      throw new JsonException("nested too deeply");
    }
    return switch (kind) {
      case START_OBJECT -> ofObject(depth);
      case START_ARRAY -> ofArray(depth);
      case VALUE_STRING, VALUE_NUMBER -> ofLeaf(kind, parser.getString(), depth);
      default -> ofLeaf(kind, null, depth);
    };
  }

  private byte[] ofObject(int depth) {
    if (parser.next() == Event.END_OBJECT) {
      return ofLeaf(Event.START_OBJECT, null, depth);
    }
    Map<String, byte[]> fields = new TreeMap<>();
    do {
      if (fields.put(parser.getString(), ofValue(parser.next(), depth + 1)) != null) {
        throw new JsonException("a field is there twice");
      }
    } while (parser.next() != Event.END_OBJECT);
    MessageDigest digest = begin(Event.START_OBJECT, depth);
    fields.forEach(
        (name, hash) -> {
          digest.update(ContentDigest.framed(name));
          digest.update(hash);
        });
    return digest.digest();
  }

  private byte[] ofArray(int depth) {
    Event next = parser.next();
    if (next == Event.END_ARRAY) {
      return ofLeaf(Event.START_ARRAY, null, depth);
    }
    MessageDigest digest = begin(Event.START_ARRAY, depth);
    for (; next != Event.END_ARRAY; next = parser.next()) {
      digest.update(ofValue(next, depth + 1));
    }
    return digest.digest();
  }

  /** The text is null for {@code true}, {@code false}, {@code null} and empty containers. */
  private byte[] ofLeaf(Event kind, String text, int depth) {
    Map<String, byte[]> cached = cache.computeIfAbsent(kind, any -> new HashMap<>());
    boolean isShort = text == null || text.length() <= MAX_CACHED_LENGTH;
    byte[] hash = isShort ? cached.get(text) : null;
    if (hash == null) {
      MessageDigest digest = begin(kind, depth);
      hash = text == null ? digest.digest() : digest.digest(ContentDigest.framed(text));
      if (isShort && cached.size() < MAX_CACHED_VALUES) {
        cached.put(text, hash);
      }
    }
    return hash;
  }

  /** Reuses one digest for all values of a depth, since making a digest costs more than a hash. */
  private MessageDigest begin(Event kind, int depth) {
    if (digestsByDepth[depth] == null) {
      digestsByDepth[depth] = Sha256.digest();
    }
    digestsByDepth[depth].update(KIND_PREFIXES.get(kind));
    return digestsByDepth[depth];
  }
}
