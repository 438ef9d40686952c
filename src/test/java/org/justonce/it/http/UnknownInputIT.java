package org.justonce.it.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.Pages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests that each operation of the OpenAPI document rejects the input that it would not read. */
class UnknownInputIT {

  private static final String INBOUND_WEBHOOKS = "/api/v1/webhooks/";

  private final String id = UUID.randomUUID().toString();
  private final Site app;

  UnknownInputIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  private record Operation(String method, String path, JsonObject description) {

    List<JsonObject> queryParameters() {
      return description
          .getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY)
          .asJsonArray()
          .stream()
          .map(JsonValue::asJsonObject)
          .filter(parameter -> parameter.getString("in").equals("query"))
          .toList();
    }

    List<String> parameterNames() {
      return queryParameters().stream().map(parameter -> parameter.getString("name")).toList();
    }
  }

  private Stream<DynamicTest> forEach(Predicate<Operation> isWanted, Consumer<Operation> test) {
    List<Operation> operations = new ArrayList<>();
    JsonObject paths = OpenApiDocument.of(app).withOnlySchemaReferences().getJsonObject("paths");
    for (String path : paths.keySet()) {
      for (String method : List.of("get", "post", "put", "patch", "delete")) {
        JsonObject description = paths.getJsonObject(path).getJsonObject(method);
        if (description != null && !path.startsWith(INBOUND_WEBHOOKS)) {
          operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, description));
        }
      }
    }
    assertThat(operations).hasSizeGreaterThan(90);
    return operations.stream()
        .filter(isWanted)
        .map(
            one ->
                DynamicTest.dynamicTest(one.method() + " " + one.path(), () -> test.accept(one)));
  }

  private Answer send(Operation operation, String suffix, String body) {
    String path = operation.path().replace("{day}", "2026-01-01").replaceAll("\\{[^}]*}", id);
    return app.as(path.matches("/api/v1/(admin|products).*") ? Api.OPERATOR : Api.ACME)
        .call(operation.method(), path + suffix, body.getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
  }

  private void assertRejected(Operation operation, String suffix, String name) {
    assertRejected(send(operation, suffix, ""), suffix, name);
  }

  private static void assertRejected(Answer response, String request, String name) {
    assertThat(response.summary()).as(request).isEqualTo("400 invalid-parameter");
    assertThat(response.json().getString("detail")).as(request).startsWith("'" + name + "'");
  }

  /** The first wrong parameter is named, so this also shows that the documented ones are known. */
  @TestFactory
  Stream<DynamicTest> anUnknownParameterIsRejected() {
    return forEach(
        _ -> true,
        operation -> {
          String documented =
              operation.parameterNames().stream()
                  .map(name -> name + "=x&")
                  .collect(Collectors.joining());
          assertRejected(operation, "?" + documented + "unknown=1", "unknown");
          assertRejected(operation, ";status=PAID", ";status=PAID");
        });
  }

  @TestFactory
  Stream<DynamicTest> anEmptyOrRepeatedParameterIsRejected() {
    return forEach(
        operation -> !operation.parameterNames().isEmpty(),
        operation -> {
          for (String name : operation.parameterNames()) {
            assertRejected(operation, "?" + name + "=", name);
            assertRejected(operation, "?%1$s=1&%1$s=1".formatted(name), name);
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> aValueOfAnotherTypeIsRejected() {
    return forEach(
        operation -> !operation.path().contains("{") && !operation.parameterNames().isEmpty(),
        operation -> {
          for (JsonObject parameter : operation.queryParameters()) {
            JsonObject schema = parameter.getJsonObject("schema");
            if (!schema.getString("type", "").equals("string")
                || schema.containsKey("enum")
                || schema.containsKey("format")) {
              String name = parameter.getString("name");
              assertRejected(operation, "?" + name + "=x", name);
            }
          }
        });
  }

  /** For example, an approval with an amount would approve the whole request. */
  @TestFactory
  Stream<DynamicTest> aFieldIsRejectedWhereNoBodyIsRead() {
    return forEach(
        operation -> !operation.description().containsKey("requestBody"),
        operation -> {
          Answer response = send(operation, "", "{\"amountMinor\":1}");
          assertThat(response.summary()).isEqualTo("422 validation-failed");
          assertThat(response.text()).contains("amountMinor", "unknown-member");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "payments?tenant=globex, tenant",
    "orders?from=2026-03-02&to=2026-03-01, from",
    "orders?from=2026-03-02T00:00:00Z&to=2026-03-01, from",
    "orders?createdAfter=2026-03-02T00:00:00Z&createdBefore=2026-03-01T00:00:00Z, createdAfter",
    "idempotency-records?createdAfter=2026-03-02T00:00:00Z&createdBefore=2026-03-01T00:00:00Z, createdAfter",
    "inbox-entries?receivedAfter=2026-03-02T00:00:00Z&receivedBefore=2026-03-01T00:00:00Z, receivedAfter",
    "message-failures?failedAfter=2026-03-02T00:00:00Z&failedBefore=2026-03-01T00:00:00Z, failedAfter",
    "journal?valueFrom=2026-03-02&valueTo=2026-03-01, valueFrom",
    "journal?valueFrom=2026-01-01&from=2026-03-02&to=2026-03-01, from"
  })
  void aFilterThatCannotWorkIsRejected(String list, String name) {
    assertRejected(app.as(Api.OPERATOR).get(Api.ADMIN + "/" + list).send(), list, name);
  }

  @Test
  void falseFiltersToo() {
    ApiKeys.add(app.rows(), id, id, "orders,payments");
    Api shop = app.as(id);
    String open = shop.newOrder();
    String overdue = shop.newOrder();
    app.rows().run("UPDATE customer_order SET due_at = created_at WHERE id = ?", overdue);
    String paid = shop.newOrder();
    shop.pay(Settlement.of(paid)).send().assertStatus(201);

    assertThat(Pages.collect(shop, Api.ORDERS + "?overdue=true", "id")).containsExactly(overdue);
    assertThat(Pages.collect(shop, Api.ORDERS + "?overdue=false&owed=false&limit=1", "id"))
        .containsExactlyInAnyOrder(open, paid);
  }

  @Test
  void aRejectedRequestHasNoEffectAndLeavesItsKeyFree() {
    ApiKeys.add(app.rows(), id, id, "orders");
    Api shop = app.as(id);
    String order = Api.orderBody(TestArchive.sku(0), 1);

    Answer rejection = shop.post(Api.ORDERS + "?dryRun=true", order).key(id).send();

    assertRejected(rejection, "an order", "dryRun");
    assertThat(rejection.json().getString("keyAction")).isEqualTo("fix");
    assertThat(shop.get(Api.ORDERS).send().items()).isEmpty();
    assertThat(shop.post(Api.ORDERS, order).key(id).send().assertStatus(201).isReplay()).isFalse();
  }

  @Test
  void aProviderMayAddParametersToItsWebhook() {
    Answer response = app.as(null).post(INBOUND_WEBHOOKS + "demo?shop=&shop=2", "{}").send();

    assertThat(response.code()).isEqualTo("signature-invalid");
  }
}
