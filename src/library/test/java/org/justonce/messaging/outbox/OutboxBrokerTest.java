package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.messaging.jms.Address;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.maintenance.MessageEntities;

/** Tests that an application which has no relay takes no message. */
class OutboxBrokerTest {

  @ParameterizedTest
  @CsvSource({
    "false, justonce.messages.connection-factory",
    "true, META-INF/justonce/messages.xml"
  })
  void theErrorNamesWhatIsMissing(boolean hasFactory, String remedy) {
    MessageEntities none =
        new MessageEntities() {
          @Override
          public boolean areInUse() {
            return false;
          }
        };
    OutgoingMessage message = new OutgoingMessage(Address.parse("queue:a"), "1", Map.of(), "a");

    assertThatIllegalStateException()
        .isThrownBy(() -> new OutboxBroker(hasFactory, none).requireRouteFor(message))
        .withMessageContaining(remedy);
  }
}
