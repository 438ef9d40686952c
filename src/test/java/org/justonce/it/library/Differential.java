package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.example.stock.web.Rewriter;
import org.example.stock.web.Script;
import org.example.stock.web.Script.Ending;
import org.example.stock.web.Script.Step;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gzip;

/**
 * A differential test of the idempotency layer: runs each {@link Script} (an example resource's
 * steps, and how it ends) without and with an idempotency key, and compares status, headers, body
 * and stored rows. Each run gets a new "shelf", which is its own set of item rows.
 *
 * @param resource the path of the resource that runs the scripts
 * @param keyRequired whether the keyed request goes to an operation that requires a key
 * @param responseRewrite the changes that the example's {@link Rewriter} filters make to the
 *     responses
 */
record Differential(
    StockClient stock, String resource, boolean keyRequired, String responseRewrite) {

  private static final Pattern ID = Pattern.compile("(?<=\"id\":|/items/)\\d+");
  private static final Pattern PER_REQUEST_VALUES =
      Pattern.compile(",\"(instance|keyAction)\":\"[^\"]*\"|nonce-[-0-9a-f]{36}");
  private static final Set<String> TRANSPORT_HEADERS =
      Set.of("date", "content-length", "transfer-encoding", "connection");
  private static final Set<Step> ROLLBACK_STEPS =
      Set.of(Step.CATCH_UNCHECKED, Step.CATCH_DUPLICATE, Step.TRANSLATE_UNCHECKED);
  private static final List<String> REPLAYED_HEADERS =
      List.of(
          "Content-Type",
          "Content-Encoding",
          "ETag",
          "Location",
          "Signature",
          "Access-Control-Allow-Origin",
          "Idempotent-Verbatim");

  /** Without a key, the observer of ANNOUNCE fails in the transaction that has just ended. */
  private static final List<Step> STEPS =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Step.ANNOUNCE)));

  /** The observable result of a request, with generated ids replaced by item names. */
  private record Result(int status, String response, List<String> rows) {}

  Differential(StockClient stock, String resource) {
    this(stock, resource, false, "nothing");
  }

  /** Returns each rewrite as {@code <Rewriter subclass>.<change>}, and a few combinations. */
  static Stream<String> rewrites() {
    return Stream.concat(
        Stream.of("Outermost", "Coder", "Usual", "Inner")
            .flatMap(
                provider ->
                    Stream.of(Rewriter.Change.values()).map(change -> provider + "." + change)),
        Stream.of(
            "Coder.GZIP Usual.ENVELOPE", "Coder.GZIP Usual.PREFIX", "Coder.SIGN Inner.ENVELOPE"));
  }

  /** Returns each step with each ending, and each pair of steps. */
  static Stream<Script> shortScripts() {
    return Stream.concat(
        STEPS.stream()
            .flatMap(
                step -> Ending.withoutError().stream().map(end -> new Script(List.of(step), end))),
        STEPS.stream()
            .flatMap(
                first ->
                    STEPS.stream()
                        .map(second -> new Script(List.of(first, second), Ending.CREATED))));
  }

  /** Returns random scripts of three to five steps from a fixed seed. About half end in 201. */
  static Stream<Script> longScripts(int count) {
    Random random = new Random(1);
    return Stream.generate(
            () ->
                new Script(
                    Stream.generate(() -> anyOf(random, STEPS))
                        .limit(3 + random.nextInt(3))
                        .toList(),
                    random.nextBoolean() ? Ending.CREATED : anyOf(random, Ending.withoutError())))
        .limit(count);
  }

  private static <T> T anyOf(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns a description of each script whose result the key changes in an unintended way. */
  List<String> differences(Stream<Script> scripts) {
    return scripts.flatMap(script -> difference(script).stream()).toList();
  }

  private Optional<String> difference(Script script) {
    Result unkeyed = run(script, false);
    Result keyed = run(script, true);
    if (isAsDocumented(script, unkeyed, keyed)) {
      return Optional.empty();
    }
    return Optional.of(
        "%n%s%n  without a key: %s%n  with a key:    %s".formatted(script, unkeyed, keyed));
  }

  /** Allows only the differences that the manual names under "What a key changes". */
  private boolean isAsDocumented(Script script, Result unkeyed, Result keyed) {
    boolean markedForRollback = script.steps().stream().anyMatch(ROLLBACK_STEPS::contains);
    boolean endsInARollback =
        script.ending() == Ending.THROW_CHECKED
            ? keyRequired
            : script.ending().name().startsWith("THROW");
    if (!markedForRollback && !endsInARollback) {
      return unkeyed.status < 500 && keyed.equals(unkeyed);
    }
    boolean isRejection = unkeyed.status >= 400 && unkeyed.status < 500;
    boolean mayFail = markedForRollback || script.ending() == Ending.THROW_303;
    return isRejection
        ? keyed.equals(new Result(unkeyed.status, unkeyed.response, StockClient.INITIAL_ITEMS))
        : mayFail && keyed.status == 500 && keyed.rows.equals(StockClient.INITIAL_ITEMS);
  }

  private Result run(Script script, boolean keyed) {
    StockClient.Shelf shelf = stock.newShelf();
    Call call =
        shelf
            .post(resource, keyed && keyRequired ? "/key-required" : "", script.toString())
            .header("Rewrite", responseRewrite);
    Answer response = (keyed ? call.key(shelf.name()) : call).send();
    if (keyed && response.status() < 500) {
      Answer replay = call.send();
      assertThat(replay.isReplay()).as("%s is replayed", script).isTrue();
      assertThat(replay.status()).as("%s", script).isEqualTo(response.status());
      assertThat(replay.body())
          .as("%s: %s, then %s", script, response.text(), replay.text())
          .isEqualTo(response.body());
      for (String name : REPLAYED_HEADERS) {
        assertThat(replay.headers(name))
            .as("%s: %s", script, name)
            .isEqualTo(response.headers(name));
      }
    }
    Map<String, List<String>> headers = new TreeMap<>(response.response().headers().map());
    headers.keySet().removeIf(name -> TRANSPORT_HEADERS.contains(name.toLowerCase(Locale.ROOT)));
    String body =
        response.header("Content-Encoding").isPresent()
            ? new String(Gzip.unpack(response.body()), StandardCharsets.UTF_8)
            : response.text();
    String text =
        ID.matcher(PER_REQUEST_VALUES.matcher(headers + body).replaceAll(""))
            .replaceAll(id -> shelf.itemName(id.group()));
    return new Result(response.status(), text, shelf.items());
  }
}
