package org.justonce.messaging.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.core.client.impl.ClientMessageImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQBytesMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQTextMessage;
import org.apache.activemq.artemis.utils.UUIDGenerator;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.text.StoredText;

/** Messages with whatever ids, properties and texts a sender gives them. */
class ReceivedMessageFuzz {

  @FuzzTest(maxDuration = "1m")
  void aMessageIsADeliveryOrIsRefusedUnderANameThatCanBeKept(FuzzedDataProvider data)
      throws JMSException {
    Message message = message(data);
    MessageIdentity identity = ReceivedMessage.identityOf(message);
    assertThat(identity.name()).hasSizeBetween(1, 255).matches(StoredText.FORM);
    assertThat(identity.bodyHash()).matches("([0-9a-f]{64})?");
    try {
      ReceivedMessage received =
          ReceivedMessage.readText(
              "any", message, new ExpectedMessages(), new UnreadableMessageHint());
      assertThat(MessageIdentity.of(received.delivery())).isEqualTo(identity);
    } catch (UnusableMessageException | JMSException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  private static Message message(FuzzedDataProvider data) throws JMSException {
    boolean isText = data.consumeInt(0, 9) > 0;
    ClientMessage received =
        new ClientMessageImpl(
            isText ? ActiveMQTextMessage.TYPE : ActiveMQBytesMessage.TYPE,
            true,
            0,
            0,
            (byte) 4,
            64);
    switch (data.consumeInt(0, 6)) {
      case 0 -> received.putBytesProperty(IdempotentReceiver.MESSAGE_ID, data.consumeBytes(40));
      case 1 -> received.putLongProperty(IdempotentReceiver.MESSAGE_ID, data.consumeLong());
      case 2 -> received.putBooleanProperty(IdempotentReceiver.MESSAGE_ID, data.consumeBoolean());
      case 3 -> received.setUserID(UUIDGenerator.getInstance().generateUUID());
      default -> received.putStringProperty(IdempotentReceiver.MESSAGE_ID, data.consumeString(300));
    }
    Message message = ActiveMQMessage.createMessage(received, null);
    if (message instanceof TextMessage text) {
      text.clearBody();
      text.setText(data.consumeBoolean() ? data.consumeRemainingAsString() : null);
    }
    return message;
  }
}
