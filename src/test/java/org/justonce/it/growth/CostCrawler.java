package org.justonce.it.growth;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.it.growth.PageReadCounter.Cost;
import org.justonce.it.growth.RequestScript.Request;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.Site;

/**
 * Measures the database pages read by each API operation and console page. Each GET is repeated
 * with every filter value, for its second result page, and with the API keys of a large tenant and
 * of a tenant without orders.
 */
final class CostCrawler {

  static final String SHOP_KEY = "acme-shop";

  private static final String CONSOLE_PATH = "/admin/";
  private static final Pattern FILTER_FORM =
      Pattern.compile("(?s)<form[^>]* method=\"get\".*?</form>");
  private static final Pattern FIELD =
      Pattern.compile("(?s)<(?:input|(select))[^>]* name=\"(\\w+)\"(?:[^>]*/>|.*?</select>)");
  private static final Pattern OPTION = Pattern.compile("<option value=\"([^\"]+)\"");
  private static final Pattern NEXT_CURSOR = Pattern.compile("[?&;](after=[^&\">]+)");

  private final Site app;
  private final PageReadCounter pageCounter;
  private final RequestScript script;
  private final JsonObject openApi;
  private final List<Request> requests;
  private final Map<Request, List<String>> filters = new HashMap<>();
  private final Map<String, ConsolePages> sessions = new HashMap<>();
  private final Map<String, Map<String, Cost>> costs = new LinkedHashMap<>();
  private final Set<String> failures = new LinkedHashSet<>();

  CostCrawler(Site app, PageReadCounter pageCounter) {
    this.app = app;
    this.pageCounter = pageCounter;
    this.script = new RequestScript(app.rows());
    this.openApi = OpenApiDocument.of(app).withOnlySchemaReferences();
    this.requests = new ArrayList<>(script.requests());
    for (String tenant : List.of("acme", "newcomer")) {
      ApiKeys.add(app.rows(), tenant + "-shop", tenant, "orders,payments,catalogue");
      ApiKeys.add(app.rows(), tenant + "-viewer", tenant, "viewer");
    }
    openApi
        .getJsonObject("paths")
        .forEach((path, pathItem) -> registerRequests(path, pathItem.asJsonObject()));
    for (String page : new File("src/server/webapp/admin").list()) {
      registerRequests("GET", CONSOLE_PATH + page);
    }
  }

  private void registerRequests(String path, JsonObject pathItem) {
    for (String method : pathItem.keySet()) {
      if (pathItem.get(method) instanceof JsonObject operation && !path.contains("/test/")) {
        List<Request> found = registerRequests(method.toUpperCase(Locale.ROOT), path);
        if (method.equals("get")) {
          found.forEach(request -> filters.putIfAbsent(request, filtersOf(operation)));
        }
      }
    }
  }

  /** Returns the script's requests for an operation. Adds one for a GET without path parameters. */
  private List<Request> registerRequests(String method, String path) {
    if (method.equals("GET")
        && !path.contains("{")
        && requests.stream().noneMatch(entry -> entry.matches(method, path))) {
      requests.add(Request.get(path));
    }
    List<Request> found = requests.stream().filter(entry -> entry.matches(method, path)).toList();
    if (found.isEmpty()) {
      failures.add("no line for " + method + " " + path);
    }
    return found;
  }

  private List<String> filtersOf(JsonObject operation) {
    return operation.getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().stream()
        .map(JsonValue::asJsonObject)
        .filter(parameter -> parameter.getString("in").equals("query"))
        .flatMap(
            entry ->
                queryParameters(entry.getString("name"), enumValues(entry.getJsonObject("schema"))))
        .toList();
  }

  private List<String> enumValues(JsonObject schema) {
    if (schema.containsKey("$ref")) {
      return enumValues(openApi.getValue(schema.getString("$ref").substring(1)).asJsonObject());
    }
    return schema.containsKey("enum")
        ? schema.getJsonArray("enum").getValuesAs(JsonString::getString)
        : List.of();
  }

  private List<String> filtersOf(String page) {
    return FILTER_FORM
        .matcher(page.substring(Math.max(0, page.indexOf("<main"))))
        .results()
        .flatMap(form -> FIELD.matcher(form.group()).results())
        .flatMap(field -> queryParameters(field.group(2), groups(OPTION, field.group())))
        .toList();
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private Stream<String> queryParameters(String name, List<String> choices) {
    // The script chooses the tenants, so that they include a small one and an unknown one.
    List<String> values =
        choices.isEmpty() || name.equals("tenant") ? script.valuesOf(name) : choices;
    if (values.isEmpty()) {
      failures.add("no values for ?" + name);
    }
    return values.stream().filter(value -> !value.equals("-")).map(value -> name + "=" + value);
  }

  /** Sends all requests, and returns their costs by request description and SQL statement id. */
  Map<String, Map<String, Cost>> run() {
    costs.clear();
    for (Request request : requests) {
      boolean isAdmin = request.address().contains("/admin/");
      visit(isAdmin ? Api.OPERATOR : SHOP_KEY, request, true);
      if (request.method().equals("GET")) {
        (isAdmin ? List.of("acme-viewer", "newcomer-viewer") : List.of("newcomer-shop"))
            .forEach(apiKey -> visit(apiKey, request, false));
      }
    }
    return new LinkedHashMap<>(costs);
  }

  /** Describes the failed requests, and the operations and filters that the script lacks. */
  Set<String> failures() {
    return failures;
  }

  private void visit(String apiKey, Request request, boolean mustSucceed) {
    Answer response = measure(apiKey, request, "", mustSucceed);
    if (response.status() != 200 || !request.method().equals("GET")) {
      return;
    }
    boolean isConsole = request.address().startsWith(CONSOLE_PATH);
    for (String filter : filters.computeIfAbsent(request, page -> filtersOf(response.text()))) {
      if (!request.address().contains(filter.substring(0, filter.indexOf('=') + 1))) {
        measure(apiKey, request.withParameter(filter), "", mustSucceed);
      }
    }
    groups(NEXT_CURSOR, isConsole ? response.text() : response.header("Link").orElse("")).stream()
        .findFirst()
        .ifPresent(next -> measure(apiKey, request, next, mustSucceed));
  }

  private Answer measure(String apiKey, Request request, String cursor, boolean mustSucceed) {
    Supplier<Answer> call =
        prepare(apiKey, cursor.isEmpty() ? request : request.withParameter(cursor));
    AtomicReference<Answer> result = new AtomicReference<>();
    String name =
        "%s %s %s by %s%s"
            .formatted(
                request.method(),
                request.address(),
                request.body(),
                apiKey,
                cursor.isEmpty() ? "" : ", second page");
    costs.put(name, pageCounter.measure(() -> result.set(call.get())));
    Answer response = result.get();
    String expectedStatus = request.status() == null ? "[23].." : request.status();
    if (!String.valueOf(response.status()).matches(mustSucceed ? expectedStatus : "[234]..")
        || response.header("Location").orElse("").contains("login.xhtml")) {
      failures.add(name + ": " + response.status() + response.text().replaceAll("(?s)<.*", ""));
    }
    return response;
  }

  private Supplier<Answer> prepare(String apiKey, Request request) {
    String address = script.resolve(request.address());
    String body = script.resolve(request.body());
    String key = UUID.randomUUID().toString();
    if (address.startsWith(CONSOLE_PATH)) {
      ConsolePages session = sessions.computeIfAbsent(apiKey, any -> ConsolePages.of(app, apiKey));
      return () -> session.open(address.substring(CONSOLE_PATH.length()));
    }
    if (address.startsWith("/api/v1/webhooks/")) {
      return app.webhooks().as(address.substring(address.lastIndexOf('/') + 1)).deliver(key, body)
          ::send;
    }
    byte[] bytes = body.isEmpty() ? null : body.replace("\\n", "\n").getBytes(UTF_8);
    Call call = app.as(apiKey).call(request.method(), address, bytes).key(key);
    if (bytes != null) {
      call.header("Content-Type", body.startsWith("{") ? "application/json" : "text/csv");
    }
    return call::send;
  }
}
