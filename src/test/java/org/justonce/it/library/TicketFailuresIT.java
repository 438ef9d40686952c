package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;
import java.util.stream.Stream;
import org.example.tickets.Users;
import org.example.tickets.failing.EjbTill;
import org.example.tickets.failing.FailingTicketResource;
import org.example.tickets.failing.FailingTicketResource.Failure;
import org.example.tickets.failing.FailingTicketResource.Till;
import org.example.tickets.failing.Tills;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TicketsArchive;

/**
 * Tests the error responses of an application that uses the library, when an operation fails after
 * it has written a ticket sale. A {@link Till} selects the transaction mode of the sale.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnLibertyOnly("the example application's configuration")
@Tag("proof")
class TicketFailuresIT {

  private final PostgresDatabase database;
  @AutoClose private final AppServer server;

  TicketFailuresIT(TestBed bed) {
    this.database = bed.postgres().create("failing");
    database.rows().run("SET ROLE " + PostgresDatabase.USER + ";" + TicketsArchive.ddl());
    this.server =
        bed.start(
            ServerSetup.postgres("tickets-failing", TestArchive.product(), database)
                .running(
                    TicketsArchive.write(
                        "tickets-failing",
                        FailingTicketResource.class,
                        Till.class,
                        Failure.class,
                        Tills.class,
                        EjbTill.class))
                .withBroker("remote")
                .without("justonce.dev-data")
                .without("justonce.broker.acceptor"));
  }

  private Answer sell(Till mode, Failure failure, String buyer, boolean keyed) {
    String login =
        Base64.getEncoder()
            .encodeToString(("alice:" + Users.PASSWORD).getBytes(StandardCharsets.UTF_8));
    Call call =
        new Call(
                server.http(),
                server.uri("/tickets/box-office/failing/" + mode + "/" + failure),
                "POST",
                HttpRequest.BodyPublishers.ofString(buyer))
            .header("Authorization", "Basic " + login)
            .header("Content-Type", "text/plain");
    return (keyed ? call.key(buyer) : call).send();
  }

  private long ticketCount(String buyer) {
    return database.rows().count("SELECT COUNT(*) FROM ticket WHERE holder = ?", buyer);
  }

  static Stream<Arguments> failedSales() {
    return Stream.of(Till.values())
        .flatMap(
            mode ->
                Stream.of(Failure.values())
                    .filter(failure -> failure != Failure.ANSWER)
                    .map(failure -> Arguments.of(mode, failure)));
  }

  /** Without a key, the library cannot tell whether the sale has committed before the failure. */
  @ParameterizedTest
  @MethodSource("failedSales")
  void withoutAKeyAFailureAfterTheSaleIsNotRetryable(Till mode, Failure failure) {
    String buyer = UUID.randomUUID().toString();
    Answer response = sell(mode, failure, buyer, false);
    assertThat(ticketCount(buyer)).isEqualTo(mode == Till.JOINED ? 0 : 1);
    assertEffectUnknown(response);
  }

  private static void assertEffectUnknown(Answer response) {
    assertThat(response.summary()).isEqualTo("503 effect-unknown");
    assertThat(response.json().getBoolean("retryable")).isFalse();
    assertThat(response.header("Retry-After")).isEmpty();
  }

  @Test
  void withAKeyAResponseThatCannotBeWrittenRollsTheSaleBack() {
    String buyer = UUID.randomUUID().toString();
    sell(Till.JOINED, Failure.ANSWER, buyer, true).assertStatus(500);
    assertThat(ticketCount(buyer)).isZero();
  }

  /** With a key, the sale is rolled back only if it joined the idempotency filter's transaction. */
  @ParameterizedTest
  @MethodSource("failedSales")
  void withAKeyAFailureIsRetryableOnlyIfTheSaleWasRolledBack(Till mode, Failure failure) {
    String buyer = UUID.randomUUID().toString();
    Answer response = sell(mode, failure, buyer, true);
    if (mode == Till.JOINED) {
      assertThat(ticketCount(buyer)).isZero();
      assertThat(response.json().getBoolean("retryable")).isTrue();
      assertThat(response.json().getString("keyAction")).isEqualTo("reuse");
    } else {
      assertThat(ticketCount(buyer)).isEqualTo(1);
      assertEffectUnknown(response);
    }
  }
}
