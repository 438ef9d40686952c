package org.example.bookshop;

import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.messaging.IdempotentReceiver;

/** Ships each ordered book once. */
@MessageDriven
public class ShipmentListener implements MessageListener {

  @Inject Ledger ledger;
  @Inject IdempotentReceiver receiver;

  @Override
  public void onMessage(Message message) {
    receiver.receive("shipments", message, delivery -> ship(message, delivery.body()));
  }

  private void ship(Message message, String book) {
    try {
      ledger.add(message.getStringProperty("customer"), "shipped " + book);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
