package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TicketsArchive;
import org.justonce.messaging.TestedSender;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.text.Sha256;

/** Sends events and replies to the manual's listener, past the broker's duplicate detection. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("the example application's configuration")
@Tag("proof")
class OutboxToInboxIT {

  private static final String QUEUE = "tickets.refunds";

  private final BrokerProcess broker;
  private final PostgresDatabase database;
  private final AppServer server;

  OutboxToInboxIT(TestBed bed) {
    broker = bed.keep(BrokerProcess.start());
    database = bed.postgres().create("event_tickets");
    database
        .rows()
        .run(
            "SET ROLE %s; %s; ALTER TABLE refund ALTER ticket_id TYPE TEXT"
                .formatted(PostgresDatabase.USER, TicketsArchive.ddl()));
    server =
        bed.start(
            ServerSetup.postgres("event-tickets", TestArchive.product(), database)
                .running(TicketsArchive.write("tickets"))
                .withBroker("remote")
                .without("justonce.dev-data")
                .without("justonce.broker.acceptor")
                .with("justonce.broker.port", String.valueOf(broker.port())));
  }

  @AfterAll
  void end() {
    server.close();
    broker.close();
  }

  private static String unique() {
    return UUID.randomUUID().toString();
  }

  private static WaitingEvent event() {
    return TestedSender.boundFor("queue:" + QUEUE, TestedSender.event(unique(), 1));
  }

  private static OutgoingMessage message(WaitingEvent event) {
    return event.to("unused", unique());
  }

  private static OutgoingMessage message(Map<String, ?> properties, String body) {
    return new OutgoingMessage(new Address(false, QUEUE), unique(), properties, body);
  }

  /** The event with this {@code messageId}, or with none if it is null. */
  private static OutgoingMessage withMessageId(WaitingEvent event, String messageId) {
    Map<String, Object> properties = new HashMap<>(message(event).properties());
    properties.compute("messageId", (_, _) -> messageId);
    return message(properties, event.payload());
  }

  private long effects(String text) {
    return database
        .rows()
        .count("SELECT COUNT(*) FROM refund WHERE ticket_id LIKE ?", "%" + text + "%");
  }

  /** Returns when the listener, which has one session, has taken them all without a failure. */
  private void deliver(OutgoingMessage... messages) {
    String marker = unique();
    TestedSender.send(
        broker.url(), ServerSetup.BROKER_USER, ServerSetup.BROKER_PASSWORD, List.of(messages));
    TestedSender.send(
        broker.url(),
        ServerSetup.BROKER_USER,
        ServerSetup.BROKER_PASSWORD,
        List.of(message(Map.of(), marker)));
    await().until(() -> effects(marker) == 1);
    assertThat(database.rows().run("SELECT reason FROM message_failure")).isEmpty();
  }

  @Test
  void anEventThatIsSentTwiceHasOneEffect() {
    WaitingEvent event = event();
    deliver(message(event), message(event));
    assertThat(effects(event.id())).isEqualTo(1);
  }

  @Test
  void anEventThatIsAlsoSentWithoutMessageIdHasOneEffect() {
    WaitingEvent event = event();
    deliver(withMessageId(event, null), message(event), withMessageId(event, null));
    assertThat(effects(event.id())).isEqualTo(1);
  }

  @Test
  void anEventThatTheInboxHasUnderItsJmsMessageIdHasNoSecondEffect() {
    WaitingEvent event = event();
    database
        .rows()
        .run(
            "INSERT INTO inbox (consumer, message_id, body_hash, received_at) VALUES ('refunds', 'ID:1', '%s', now())"
                .formatted(Sha256.hex(event.payload())));
    deliver(withMessageId(event, "ID:1"));
    assertThat(effects(event.id())).isZero();
  }

  @Test
  void anEventThatHasAnotherSequenceAfterARestoreIsADuplicate() {
    WaitingEvent event = event();
    String restored = event.payload().replace("\"sequence\":1", "\"sequence\":2");
    deliver(message(event), message(message(event).properties(), restored));
    assertThat(effects(event.id())).isEqualTo(1);
  }

  @Test
  void aRepeatedReplyWhoseMetadataWereErasedIsADuplicate() {
    String id = unique();
    deliver(
        message(Map.of("messageId", id), id + " with metadata"),
        message(Map.of("messageId", id, "justonceRepeated", true), id));
    assertThat(effects(id)).isEqualTo(1);
  }
}
