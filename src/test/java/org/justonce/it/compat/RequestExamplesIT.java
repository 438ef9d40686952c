package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.demo.provider.TestProvider;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.OpenApiValidator;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;

/**
 * Tries the OpenAPI document's examples on a server with development data and the test provider.
 * Like a user of "Try it out", it keeps what the document fills in, and adds only the ids in paths.
 */
@Tag("proof")
@Tag("not-per-server")
@OwnServers
class RequestExamplesIT {

  /** Their bodies consist of ids from the user's own data, so no example can work. */
  private static final List<String> WITHOUT_EXAMPLE =
      List.of("mergePayments", "assignReversal", "releaseIdempotencyRecord");

  /** Matches the collection whose id a path needs. */
  private static final Pattern COLLECTION = Pattern.compile("([^/]+)/\\{id}");

  private record Example(String mediaType, JsonValue value) {
    String body() {
      return text(value);
    }
  }

  private record Operation(String method, String path, JsonObject pathItem, JsonObject json) {

    List<JsonObject> parameters() {
      return Stream.of(pathItem, json)
          .filter(parent -> parent.containsKey("parameters"))
          .flatMap(parent -> parent.getJsonArray("parameters").stream())
          .map(JsonValue::asJsonObject)
          .toList();
    }

    Map<String, Example> examples() {
      Map<String, Example> examples = new LinkedHashMap<>();
      child(child(json, "requestBody"), "content")
          .forEach(
              (type, media) ->
                  examplesOf(media.asJsonObject())
                      .forEach((name, value) -> examples.put(name, new Example(type, value))));
      return examples;
    }

    Optional<String> collection() {
      return COLLECTION.matcher(path).results().map(found -> found.group(1)).findFirst();
    }
  }

  @AutoClose private final AppServer server;
  @AutoClose private final Receiver receiver = new Receiver();

  private final OpenApiValidator validator;
  private final Map<String, Operation> operations = new LinkedHashMap<>();
  private final Map<String, String> idsByCollection = new HashMap<>();
  private final Set<Example> sent = new HashSet<>();

  RequestExamplesIT(TestBed bed) throws IOException {
    int providerPort = Ports.free();
    server =
        bed.start(
            ServerSetup.derby("examples", TestArchive.product()).withDemoProvider(providerPort));
    bed.keep(
        new TestProvider(
            providerPort,
            server.uri("/"),
            TestProvider.DEVELOPMENT_SECRET,
            Files.createTempDirectory(ServerFolder.ofTests(), "test-provider")));
    OpenApiDocument document = OpenApiDocument.of(server);
    validator = new OpenApiValidator(document);
    document
        .withOnlySchemaReferences()
        .getJsonObject("paths")
        .forEach((path, item) -> addOperations(path, item.asJsonObject()));
  }

  private void addOperations(String path, JsonObject item) {
    item.forEach(
        (method, value) -> {
          if (value instanceof JsonObject operation) {
            operations.put(
                operation.getString("operationId"),
                new Operation(method.toUpperCase(Locale.ROOT), path, item, operation));
          }
        });
  }

  @Test
  void eachExampleSucceedsAndEachResponseFitsItsSchema() {
    manageEndpoints();
    manageProducts();
    payAndRefund();
    holdAndCapture();
    handleUnpaidOrders();
    correctPayments();
    operate();
    readEverything();

    operations.forEach(
        (id, operation) -> {
          assertThat(operation.examples().values()).as("examples of " + id).isSubsetOf(sent);
          assertThat(operation.json().containsKey("requestBody") && operation.examples().isEmpty())
              .as("whether %s lacks an example", id)
              .isEqualTo(WITHOUT_EXAMPLE.contains(id));
        });
    await().until(() -> receiver.requests().size() > 1);
    assertThat(receiver.requests()).allSatisfy(event -> validator.assertValidEvent(event.body()));
  }

  private void manageEndpoints() {
    // The example's port is not this test's, so that endpoint is deleted before any event exists.
    remember("webhook-endpoints", send("createEndpoint"));
    send("deleteEndpoint");
    String ownEndpoint = "{\"url\":\"" + receiver.url() + "\"}";
    remember("webhook-endpoints", shop().post(Subscriber.ENDPOINTS, ownEndpoint).send());
    sendAll(
        "changeEndpoint",
        "rotateEndpointSecret",
        "testEndpoint",
        "resendToEndpoint",
        "switchEndpoint");
  }

  private void manageProducts() {
    sendAll("putProduct", "withdrawProduct", "moveStock");
    remember("import", send("importProducts"));
    await().until(() -> send("readProductImport").json().getString("state"), "DONE"::equals);
  }

  private void payAndRefund() {
    placeOrder("products");
    send("payOrder");
    remember("refunds", send("refundOrder"));
    sendAll("endRefund", "refundAnyTenantsOrder", "eraseMetadata");
  }

  private void holdAndCapture() {
    for (String capture : List.of("captureOrder", "captureOrderOfAnyTenant")) {
      placeOrder("manualCapture");
      URI page = URI.create(send("openPayment").json().getString("paymentUrl"));
      new Call(server.http(), page, "POST", HttpRequest.BodyPublishers.ofString("action=pay"))
          .header("Content-Type", "application/x-www-form-urlencoded")
          .send()
          .assertStatus(303);
      send(capture);
    }
  }

  private void handleUnpaidOrders() {
    placeOrder("invoice");
    sendAll("extendOrder", "writeOffOrder");
    placeOrder("products");
    sendAll("openPayment", "endPaymentAttempt", "cancelOrderOfAnyTenant", "cancelOrder");
  }

  private void correctPayments() {
    remember("payments", send("recordPayment"));
    send("resolvePayment");
    placeOrder("products");
    JsonObject paid = send("markOrderPaid").json();
    idsByCollection.put("payments", text(paid.getValue("/order/payment/id")));
    send("movePayment");

    Example event = operations.get("receiveCallback").examples().get("example");
    validator
        .assertValid(
            new WebhookSender(
                    new Api(server, null), TestProvider.NAME, TestProvider.DEVELOPMENT_SECRET)
                .deliver("event-1", event.body())
                .send())
        .assertStatus(200);
    sent.add(event);
  }

  private void operate() {
    remember("api-keys", send("createApiKey"));
    sendAll("rotateApiKey", "revokeApiKey", "setFailFast", "resendEvents", "redriveAllDeadLetters");
    rememberFirst("outbox-events", send("listOutboxEvents"));
    send("retryOutboxEvent");
    shop().order("espresso-beans-1kg", 1).key("by-mistake").send().assertStatus(201);
    rememberFirst("idempotency-records", send("listIdempotencyRecords"));
    sendAll("readIdempotencyRecord", "expireIdempotencyRecord");
    idsByCollection.remove("idempotency-records");
  }

  private void readEverything() {
    operations.forEach(
        (id, operation) -> {
          if (operation.method().equals("GET")
              && operation.collection().map(idsByCollection::containsKey).orElse(true)) {
            send(id);
          }
        });
  }

  private Api shop() {
    return new Api(server, Api.ACME);
  }

  private void placeOrder(String example) {
    Operation operation = operations.get("placeOrder");
    remember("orders", send(operation, Optional.of(operation.examples().get(example))));
  }

  private void remember(String collection, Answer response) {
    idsByCollection.put(collection, response.json().getString("id"));
  }

  private void rememberFirst(String collection, Answer page) {
    idsByCollection.put(collection, page.items().get(0).getString("id"));
  }

  private void sendAll(String... operationIds) {
    Stream.of(operationIds).forEach(this::send);
  }

  private Answer send(String operationId) {
    Operation operation = operations.get(operationId);
    return send(operation, operation.examples().values().stream().findFirst());
  }

  private Answer send(Operation operation, Optional<Example> example) {
    String path =
        operation
            .path()
            .replace("{id}", operation.collection().map(idsByCollection::get).orElse(""));
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    Map<String, String> headers = new HashMap<>();
    for (JsonObject parameter : operation.parameters()) {
      String name = parameter.getString("name");
      Optional<String> value = prefilledValue(parameter);
      if (value.isPresent()) {
        switch (parameter.getString("in")) {
          case "path" -> path = path.replace("{" + name + "}", value.get());
          case "query" -> query.add(name + "=" + URLEncoder.encode(value.get(), UTF_8));
          default -> headers.put(name, value.get());
        }
      }
    }
    example.ifPresent(chosen -> headers.put("Content-Type", chosen.mediaType()));
    String apiKey = path.matches("/api/v1/(admin|products).*") ? Api.OPERATOR : Api.ACME;
    byte[] body = example.map(chosen -> chosen.body().getBytes(UTF_8)).orElse(null);
    Call call = new Api(server, apiKey).call(operation.method(), path + query, body);
    headers.forEach(call::header);

    Answer response = call.send();

    assertThat(response.status())
        .as("%s %s: %s", operation.method(), path, response.text())
        .isBetween(200, 299);
    example.ifPresent(sent::add);
    return validator.assertValid(response);
  }

  /** Tools differ in where they look for a parameter's value, so each of the places counts. */
  private static Optional<String> prefilledValue(JsonObject parameter) {
    JsonObject schema = parameter.getJsonObject("schema");
    return Stream.of(
            examplesOf(parameter).values().stream(),
            schema.getOrDefault("examples", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().stream(),
            Stream.ofNullable(schema.get("example")),
            Stream.ofNullable(schema.get("default")))
        .flatMap(values -> values)
        .findFirst()
        .map(RequestExamplesIT::text);
  }

  private static Map<String, JsonValue> examplesOf(JsonObject described) {
    Map<String, JsonValue> values = new LinkedHashMap<>();
    if (described.containsKey("example")) {
      values.put("example", described.get("example"));
    }
    child(described, "examples")
        .forEach((name, example) -> values.put(name, example.asJsonObject().get("value")));
    return values;
  }

  private static JsonObject child(JsonObject parent, String name) {
    return parent.getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
  }

  private static String text(JsonValue value) {
    return value instanceof JsonString string ? string.getString() : value.toString();
  }
}
