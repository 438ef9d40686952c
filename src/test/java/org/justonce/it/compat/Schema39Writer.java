package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Subscriber;

/** Adds invoices, approvals and encrypted secrets to the upgrade tests' database snapshot. */
final class Schema39Writer {

  /** The settings that a server needs to write or read this data. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "justonce.approval.thresholds", "50 EUR",
          "justonce.secrets.keys", "a2V5LW9mLXRoZS1yZWxlYXNlZC10ZXN0LWRhdGEtMzk=");

  /** The API key of the person who approves the operator's requests. */
  static final String ACCOUNTANT_KEY = "key-of-the-accountant";

  static final String APPROVALS = Api.ADMIN + "/approvals/";
  static final String ENDPOINT_TOKEN = "Bearer token-of-the-receiver";

  /** The URL of the endpoint that has a custom header. The upgrade test replaces it. */
  static final String PLACEHOLDER_URL = "http://127.0.0.1:1/";

  private final AppServer server;
  private final Api shop;
  private final Schema30Writer.RequestRecorder recorder;
  private final JsonObjectBuilder recordedValues;
  private final List<String> pathsToRecord;

  Schema39Writer(
      AppServer server,
      String apiKey,
      Schema30Writer.RequestRecorder recorder,
      JsonObjectBuilder recordedValues,
      List<String> pathsToRecord) {
    this.server = server;
    this.shop = new Api(server, apiKey);
    this.recorder = recorder;
    this.recordedValues = recordedValues;
    this.pathsToRecord = pathsToRecord;
  }

  /** Inserts the key by SQL, because a key created by an operator counts as that operator. */
  static void addAccountant(Rows rows) {
    ApiKeys.add(rows, ACCOUNTANT_KEY, "accountant", null, "finance");
  }

  static void assertSecretsAreEncrypted(Rows rows) {
    assertThat(rows.run("SELECT secrets FROM webhook_endpoint"))
        .hasSize(2)
        .allMatch(secret -> secret.startsWith("$"));
    assertThat(rows.run("SELECT headers FROM webhook_endpoint WHERE tenant = 'globex'"))
        .singleElement()
        .matches(headers -> headers.startsWith("$"));
  }

  /** Returns an invoice of 150.00 EUR, with a free-text line and a product without stock. */
  static String invoiceBody(String reference) {
    return """
        {"currency":"EUR","reference":"%s","partialPayments":true,"lines":[\
        {"name":"Consulting","quantity":2,"unitPriceMinor":5000},{"sku":"licence","quantity":1}]}"""
        .formatted(reference);
  }

  void write() {
    String productPath = "/api/v1/products/licence";
    new Api(server, Api.OPERATOR)
        .call(
            "PUT",
            productPath,
            """
            {"name":"Licence","currency":"EUR","priceMinor":5000,"trackStock":false}"""
                .getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
    pathsToRecord.add(productPath);
    pay(placeInvoice("invoicePartPaid"), "invoice-part", 4000);
    decideApprovals();
    leaveAnApprovalWaiting();
    createEndpointWithHeader();
  }

  private String placeInvoice(String name) {
    String order =
        recorder.send(shop.apiKey(), "place-" + name, Api.ORDERS, invoiceBody(name)).orderId();
    recordedValues.add(name, order);
    return order;
  }

  private void pay(String order, String reference, long amountMinor) {
    Settlement payment = new Settlement("test-pay", reference, order, amountMinor, "EUR");
    assertThat(shop.pay(payment).send().status()).isEqualTo(201);
  }

  /** Sends a command that needs approval, and returns the path of the approval. */
  private String requestApproval(String name, String order, String pathSuffix, String body) {
    Answer response =
        recorder.send(Api.OPERATOR, name, Api.ADMIN_ORDERS + "/" + order + pathSuffix, body);
    assertThat(response.status()).as(response.text()).isEqualTo(202);
    String path = APPROVALS + response.json().getString("id");
    recordedValues.add(name, path);
    return path;
  }

  private String requestRefund(String name, String order, long amountMinor) {
    return requestApproval(
        name, order, "/refunds", "{\"amountMinor\":" + amountMinor + ",\"reason\":\"goodwill\"}");
  }

  /** Rejects one refund, and approves another that spans both payments of the order. */
  private void decideApprovals() {
    String order = placeInvoice("invoiceRefunded");
    pay(order, "invoice-first", 7000);
    pay(order, "invoice-second", 8000);
    String rejectedPath = requestRefund("rejectedApproval", order, 15_000);
    recorder.send(
        ACCOUNTANT_KEY, "reject", rejectedPath + "/rejection", "{\"reason\":\"too much\"}");
    String approvedPath = requestRefund("grantedApproval", order, 9000);
    recorder.send(ACCOUNTANT_KEY, "approve", approvedPath + "/approval", "");
    String path = Api.ADMIN_ORDERS + "/" + order;
    await("the refunds of both payments succeed")
        .until(
            () -> new Api(server, ACCOUNTANT_KEY).get(path).send().json().getInt("refundedMinor"),
            refunded -> refunded == 9000);
    pathsToRecord.addAll(
        List.of(
            rejectedPath,
            approvedPath,
            path,
            path + "/refunds",
            path + "/history",
            Api.ADMIN + "/audit?target=" + approvedPath.substring(APPROVALS.length())));
  }

  private void leaveAnApprovalWaiting() {
    requestApproval(
        "waitingApproval",
        placeInvoice("invoiceUnpaid"),
        "/payments",
        """
        {"provider":"bank","providerRef":"by-hand","amountMinor":15000,"currency":"EUR","reason":"statement 12"}""");
    JsonObject colleague =
        new Api(server, Api.OPERATOR)
            .post(
                Api.ADMIN + "/api-keys",
                "{\"client\":\"colleague\",\"roles\":[\"finance\"],\"reason\":\"new\"}")
            .send()
            .json();
    recordedValues.add("keyMadeByRequester", colleague.getString("key"));
  }

  private void createEndpointWithHeader() {
    Api globex = new Api(server, Api.GLOBEX);
    JsonObject endpoint =
        globex
            .post(
                Subscriber.ENDPOINTS,
                """
                {"url":"%s","events":["order.disputed"],"headers":{"Authorization":"%s"}}"""
                    .formatted(PLACEHOLDER_URL, ENDPOINT_TOKEN))
            .send()
            .json();
    recordedValues.add("endpointWithHeader", Subscriber.ENDPOINTS + "/" + endpoint.getString("id"));
  }
}
