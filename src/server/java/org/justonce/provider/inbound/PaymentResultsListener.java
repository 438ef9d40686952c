package org.justonce.provider.inbound;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.Destinations;
import org.justonce.reply.QueueReader;
import org.justonce.reply.ReplyingInbox;

/**
 * Applies the payment events of {@code justonce.payment-results}, once for each message id.
 *
 * <p>The {@link org.justonce.messaging.IdempotentReceiver} begins a JTA transaction and inserts an
 * inbox entry for the message id. If the id is new, the effect runs: for a settled payment, that is
 * {@link org.justonce.order.OrderService#markPaid}. Entry, effect and reply commit together. If the
 * id is known, the duplicate is only noted in the order's history, and gets the first reply.
 *
 * <p>The message is acknowledged when {@link #onMessage} returns. An exception rolls everything
 * back, and the broker delivers the message again.
 *
 * <p>Transaction: none around the listener, so that broker and database need no two-phase commit. A
 * crash between commit and acknowledgement causes a redelivery, which the inbox recognises.
 */
@MessageDriven(name = "PaymentResultsListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PaymentResultsListener implements MessageListener {

  /** The consumer's name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "payment-results";

  @Inject private ReplyingInbox inbox;
  @Inject private PaymentDeliveries deliveries;

  @Override
  public void onMessage(Message message) {
    inbox.applyOnce(
        CONSUMER,
        message,
        first -> deliveries.applyMessage(first).json(),
        duplicate -> deliveries.recordDuplicateMessage(duplicate).json());
  }

  /** The same listener as a CDI bean, through which the queue is monitored, or polled. */
  @ApplicationScoped
  static class Reader extends PaymentResultsListener implements QueueReader {
    @Override
    public ConsumedQueue queue() {
      return Destinations.configured().queue(CONSUMER);
    }

    @Override
    public void take(Message message) {
      onMessage(message);
    }
  }
}
