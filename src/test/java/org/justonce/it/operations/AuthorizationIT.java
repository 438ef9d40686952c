package org.justonce.it.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Subscriber;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.security.Roles;

/**
 * Each operation of the published document, asked by everybody who may not. One that is new is
 * asked too, and fails here until it says who may.
 */
class AuthorizationIT {

  private static final String ORDERS = "orders";
  private static final String PAYMENTS = "payments";

  /** What else stands in a path is no operation. */
  private static final Set<String> VERBS =
      Set.of("get", "post", "put", "delete", "patch", "head", "options", "trace");

  /** What the operations of tenants read as their command; no other one does. */
  private static final Map<String, String> COMMANDS =
      Map.ofEntries(
          Map.entry("/api/v1/orders/{id}/capture", "{}"),
          Map.entry("/api/v1/orders/{id}/extension", "{\"expiresAt\":\"2099-01-01T00:00:00Z\"}"),
          Map.entry("/api/v1/orders", Api.orderBody(TestArchive.sku(0), 1)),
          Map.entry("/api/v1/orders/{id}/cancellation", "{}"),
          Map.entry("/api/v1/orders/{id}/payments", Settlement.of("any").asRequest()),
          Map.entry("/api/v1/orders/{id}/payment-requests", Api.paymentRequestBody("test-pay")),
          Map.entry("/api/v1/orders/{id}/refunds", "{\"amountMinor\":1,\"reference\":\"R-1\"}"),
          Map.entry("/api/v1/webhook-endpoints", "{}"),
          Map.entry("/api/v1/webhook-endpoints/{id}", "{}"),
          Map.entry("/api/v1/webhook-endpoints/{id}/test", "{}"),
          Map.entry("/api/v1/webhook-endpoints/{id}/resends", "{}"));

  private static final String NO_COMMAND = "[]";

  private static final String OF_TENANTS = "/api/v1/orders";

  /** These need no key: each call proves itself by its signature. */
  private static final Set<String> CALLBACKS = Set.of("POST /api/v1/webhooks/{provider}");

  private final String id = UUID.randomUUID().toString();
  private final Site site;
  private final Map<String, Api> ofAcme = new TreeMap<>();
  private final Map<String, Api> withoutTenant = new TreeMap<>();

  AuthorizationIT(TestBed bed) {
    this.site = bed.onPostgres();
    for (String role : Roles.ALL) {
      String tenant = role.equals(Roles.OPS) ? null : "acme";
      ofAcme.put(role, caller(role + "-a", tenant, role));
      withoutTenant.put(role, caller(role + "-n", null, role));
    }
  }

  private Api caller(String name, String tenant, String role) {
    String key = (name + id).substring(0, 36);
    ApiKeys.add(site.rows(), key, tenant, role);
    return site.as(key);
  }

  /** An operation of the document. */
  private record Operation(String verb, String path) {

    Call by(Api caller, String target) {
      String resource = path.replaceAll("\\{\\w+}", target);
      return verb.equals("GET") || verb.equals("DELETE")
          ? caller.call(verb, resource, null)
          : caller
              .call(verb, resource, COMMANDS.getOrDefault(path, NO_COMMAND).getBytes(UTF_8))
              .header("Content-Type", "application/json");
    }

    boolean isCallback() {
      return CALLBACKS.contains(toString());
    }

    boolean isOfTenants() {
      return path.startsWith(OF_TENANTS);
    }

    Set<String> roles() {
      return RoleTable.allowedRoles(toString());
    }

    @Override
    public String toString() {
      return verb + " " + path;
    }
  }

  private List<Operation> operations() {
    JsonObject paths =
        site.as(null).get("/openapi?format=JSON").send().json().getJsonObject("paths");
    List<Operation> operations = new ArrayList<>();
    paths.forEach(
        (path, item) ->
            item.asJsonObject().keySet().stream()
                .filter(VERBS::contains)
                .map(verb -> new Operation(verb.toUpperCase(Locale.ROOT), path))
                .forEach(operations::add));
    assertThat(operations).hasSizeGreaterThan(30);
    return operations;
  }

  private Stream<DynamicTest> forEach(Consumer<Operation> test) {
    return forEach(operation -> !operation.isCallback(), test);
  }

  private Stream<DynamicTest> forEach(Predicate<Operation> wanted, Consumer<Operation> test) {
    return operations().stream()
        .filter(wanted)
        .map(
            operation ->
                DynamicTest.dynamicTest(operation.toString(), () -> test.accept(operation)));
  }

  @TestFactory
  Stream<DynamicTest> aCallbackWithoutASignatureIsRefusedWhoeverSendsIt() {
    assertThat(operations()).extracting(Operation::toString).containsAll(CALLBACKS);
    return forEach(
        Operation::isCallback,
        operation -> {
          for (Api caller : List.of(site.as(null), site.acme(), site.as(Api.OPERATOR))) {
            assertThat(operation.by(caller, Settlement.PROVIDER).send().summary())
                .isEqualTo("401 signature-invalid");
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> nobodyComesInWithoutAKeyThatIsGood() {
    return forEach(
        operation -> {
          for (Api caller : List.of(site.as(null), site.as("unknown-" + id))) {
            Answer answer = operation.by(caller, id).send();
            assertThat(answer.summary()).isEqualTo("401 unauthenticated");
            assertThat(answer.header("X-Content-Type-Options")).contains("nosniff");
            assertThat(answer.header("Cache-Control")).contains("no-store");
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> onlyTheRoleOfAnOperationOpensIt() {
    return forEach(
        operation -> {
          ofAcme.forEach(
              (role, caller) -> {
                Answer answer = operation.by(caller, id).send();
                assertThat(answer.header("X-Content-Type-Options")).contains("nosniff");
                assertThat(answer.header("Cache-Control")).contains("no-store");
                if (operation.roles().contains(role)) {
                  assertThat(answer.status()).as(role).isNotIn(401, 403, 405, 500, 503);
                } else {
                  assertThat(answer.summary()).as(role).isEqualTo("403 forbidden");
                }
              });
        });
  }

  /** Whether the container refuses the caller or the operation does. */
  @Test
  void aRefusalSaysWhatToDoWithTheKey() {
    for (String path :
        List.of(Api.ADMIN_ORDERS + "/" + id + "/refunds", "/api/v1/products/tea/stock-movements")) {
      Answer answer = site.acme().post(path, "{}").key(id).send();
      assertThat(answer.summary()).as(path).isEqualTo("403 forbidden");
      assertThat(answer.text()).as(path).contains("\"keyAction\":\"");
    }
  }

  @TestFactory
  Stream<DynamicTest> noOperationOfATenantIsOpenToACallerWithoutOne() {
    return forEach(
        operation ->
            withoutTenant.forEach(
                (role, caller) -> {
                  if (operation.isOfTenants()
                      || operation.path().startsWith(Subscriber.ENDPOINTS)
                      || !operation.roles().contains(role)) {
                    assertThat(operation.by(caller, id).send().summary())
                        .as(role)
                        .isEqualTo("403 forbidden");
                  }
                }));
  }

  @TestFactory
  Stream<DynamicTest> whatBelongsToAnotherTenantIsAnsweredLikeWhatIsNotThere() {
    String order = site.acme().newOrder();
    String before = order(order);
    return forEach(
        operation -> operation.isOfTenants() && operation.path().contains("{"),
        operation -> {
          String theirs = told(operation.by(site.globex(), order).send());
          String nobodys = told(operation.by(site.globex(), id).send());
          assertThat(theirs.replace(order, "")).isEqualTo(nobodys.replace(id, ""));
          assertThat(theirs).startsWith("404 order-not-found");
          assertThat(order(order)).isEqualTo(before);
        });
  }

  @TestFactory
  Stream<DynamicTest> aTenantThatHasNothingIsShownNothingInAnyList() {
    Api owner = caller("owner", "owner-" + id, ORDERS + "," + PAYMENTS);
    Api newcomer = caller("newcomer", "newcomer-" + id, ORDERS + "," + PAYMENTS);
    assertThat(owner.pay(Settlement.of(owner.newOrder())).send().status()).isEqualTo(201);
    return forEach(
        operation ->
            operation.isOfTenants()
                && operation.verb().equals("GET")
                && !operation.path().contains("{"),
        operation -> {
          assertThat(items(operation.by(owner, ""))).isNotEmpty();
          assertThat(items(operation.by(newcomer, ""))).isEmpty();
        });
  }

  private static JsonArray items(Call list) {
    return list.send().json().getJsonArray("items");
  }

  /** All but the name of the occurrence. */
  private static String told(Answer answer) {
    return answer.summary() + " " + answer.json().getString("detail") + answer.json().keySet();
  }

  private String order(String order) {
    return site.acme().get(Api.ORDERS + "/" + order).send().text();
  }
}
