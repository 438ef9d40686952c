package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.OpenApiDocument;
import org.justonce.it.rig.OpenApiValidator;
import org.justonce.it.rig.PayLaterOrders;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.order.event.WebhookEventQueue;

/** Tests that the AsyncAPI document is valid, and that real messages match its schemas. */
class AsyncApiIT {
  private static final String LOCATION = "file:///asyncapi.yaml";

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site app;
  private final String document;
  private final SchemaRegistry schemas;

  AsyncApiIT(TestBed bed) {
    this.bed = bed;
    app = bed.onPostgres();
    document = app.as(null).get("/asyncapi").send().text();
    schemas =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7, builder -> builder.schemas(Map.of(LOCATION, document)));
  }

  private List<?> validationErrors(String messageName, String json) {
    return schemas
        .getSchema(
            SchemaLocation.of(LOCATION + "#/components/messages/" + messageName + "/payload"))
        .validate(json, InputFormat.JSON);
  }

  private String assertValid(String messageName, Object json) {
    assertThat(validationErrors(messageName, json.toString()))
        .as("%s %s", messageName, json)
        .isEmpty();
    return json.toString();
  }

  @Test
  void requestsAndRepliesFitTheirSchemas() {
    String order =
        """
        {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}],"metadata":{"a":"b"},
         "adjustments":[{"label":"Postage","amountMinor":5}],"partialPayments":true}"""
            .formatted(id, TestArchive.sku(0));
    String movement =
        "{\"sku\":\"%s\",\"quantity\":1,\"reference\":\"%s\"}".formatted(TestArchive.sku(0), id);
    String invalidOrder = order.replace("\"quantity\":1", "\"quantity\":0");

    try (MessagePartner partner = MessagePartner.of(app)) {
      assertValid(
          "OrderReply",
          partner.request("justonce.orders", id, assertValid("PlaceOrder", order)).body());
      assertValid(
          "MovementReply",
          partner
              .request("justonce.stock-movements", id, assertValid("MoveStock", movement))
              .body());
      String payment = Settlement.of(app.acme().newOrder()).asEvent();
      assertValid("PaymentReply", partner.request(PaymentQueue.RESULTS, id, payment).body());
      assertValid("Problem", partner.request("justonce.orders", id + "-2", invalidOrder).body());
    }
    assertThat(validationErrors("PlaceOrder", invalidOrder)).hasSize(1);
  }

  /** Subscribes on both nodes, because each has its own broker and either may send an event. */
  @Test
  void eachTypeOfEventFitsItsSchemaAndCanBeSelectedByTenant()
      throws JMSException, InterruptedException {
    BlockingQueue<Message> events = new LinkedBlockingQueue<>();
    try (ActiveMQConnectionFactory first = brokerOf(app);
        ActiveMQConnectionFactory second = brokerOf(bed.secondNode());
        JMSContext firstJms = first.createContext();
        JMSContext secondJms = second.createContext()) {
      for (JMSContext jms : List.of(firstJms, secondJms)) {
        jms.createConsumer(jms.createTopic("justonce.order-events"), "tenant = 'globex'")
            .setMessageListener(events::add);
      }
      app.acme().newOrder();
      causeEachTypeOfEvent();

      OpenApiValidator webhooks = new OpenApiValidator(OpenApiDocument.of(app));
      Set<String> missingTypes = new HashSet<>(WebhookEventQueue.TYPES);
      while (!missingTypes.isEmpty()) {
        Message event = events.poll(1, TimeUnit.MINUTES);
        assertThat(event).as("one of %s", missingTypes).isNotNull();
        String type = event.getStringProperty("type");
        String name =
            Pattern.compile("(?:^|[.-])(.)")
                .matcher(type)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
        assertThat(assertValid(name, event.getBody(String.class)))
            .contains("\"tenant\":\"globex\"");
        webhooks.assertValidEvent(event.getBody(String.class));
        missingTypes.remove(type);
      }
    }
  }

  private static ActiveMQConnectionFactory brokerOf(Site node) {
    return new ActiveMQConnectionFactory(
        node.server().setup().brokerUrl(), ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD);
  }

  private void causeEachTypeOfEvent() {
    Api shop = app.globex();
    shop.post(Api.ORDERS + "/" + shop.newOrder() + "/cancellation", "{}").send();
    app.rows()
        .run("UPDATE customer_order SET expires_at = created_at WHERE id = ?", shop.newOrder());
    bed.provider();
    PayLaterOrders payLaterOrders = new PayLaterOrders(app, shop);
    payLaterOrders.placeOverdueInvoice();
    String authorizedOrder = payLaterOrders.placeAuthorizedOrder();
    String command =
        "{\"type\":\"%s\",\"tenant\":\"globex\",\"orderId\":\"" + authorizedOrder + "\"%s}";
    try (MessagePartner partner = MessagePartner.of(app)) {
      String capture =
          assertValid("CaptureOrder", command.formatted("capture", ",\"amountMinor\":1"));
      assertValid(
          "OrderReply", partner.request("justonce.orders", id + "-capture", capture).body());
      payLaterOrders.awaitAuthorization(authorizedOrder, "HELD");
      partner.request(
          "justonce.orders",
          id + "-cancel",
          assertValid("CancelOrder", command.formatted("cancellation", "")));
    }
    Settlement payment = Settlement.of(shop.newOrder());
    try (PaymentQueue queue = PaymentQueue.at(app.server().setup().brokerUrl())) {
      queue.send(id, assertValid("PaymentSettled", payment.asEvent()));
      await().until(() -> shop.statusOf(payment.orderId()), "PAID"::equals);
      for (String type :
          List.of("refunded", "refund-failed", "disputed", "dispute-won", "dispute-lost")) {
        boolean isRefund = type.startsWith("refund");
        String event =
            payment
                .withAmount(10)
                .asEvent()
                .replace("settled", type)
                .replace(
                    "\"currency\"",
                    "\"%sRef\":\"%s\",\"currency\""
                        .formatted(isRefund ? "refund" : "dispute", id + type));
        queue.send(id + type, assertValid(isRefund ? "RefundChanged" : "DisputeChanged", event));
      }
    }
  }

  @Test
  @Tag("proof")
  void theOfficialAsyncApiParserAcceptsTheDocument(@TempDir Path folder)
      throws IOException, InterruptedException {
    Files.writeString(folder.resolve("asyncapi.yaml"), document);
    Files.writeString(
        folder.resolve("check.cjs"),
        """
        new (require('@asyncapi/parser').Parser)().parse(require('fs').readFileSync('asyncapi.yaml', 'utf8'))
          .then(read => console.log('operations:', read.document?.operations().length, read.diagnostics.filter(one => one.severity === 0)));
        """);

    Process check =
        new ProcessBuilder(
                "sh",
                "-c",
                "npm install --prefix . --ignore-scripts --no-audit --no-fund @asyncapi/parser@3.4.0 && node check.cjs")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("operations: 4 []");
    assertThat(check.waitFor()).isZero();
  }

  @Test
  void anInvoiceIsPlacedByMessageAndReadByHttp() {
    String line = "{\"name\":\"Consulting\",\"quantity\":3,\"unitPriceMinor\":5000}";
    String invoice =
        "{\"tenant\":\"acme\",\"reference\":\"%s\",\"currency\":\"EUR\",\"lines\":[%s]}"
            .formatted(id, line);
    try (MessagePartner partner = MessagePartner.of(app)) {
      JsonObject reply =
          partner.request("justonce.orders", id, assertValid("PlaceOrder", invoice)).body();
      assertThat(assertValid("OrderReply", reply))
          .contains(line.replace("}", ",\"returnedQuantity\":0}"));
      assertThat(app.acme().get(Api.ORDERS + "/" + reply.getString("id")).send().json())
          .isEqualTo(reply);
      assertThat(ConsolePages.of(app, Api.OPERATOR).read("order.xhtml?id=" + reply.getString("id")))
          .contains("Consulting");
    }
  }
}
