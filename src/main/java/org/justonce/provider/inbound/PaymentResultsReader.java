package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.QueueReader;
import org.justonce.reply.MessageRequests;

/** Applies the payment facts that come by message. */
@ApplicationScoped
class PaymentResultsReader implements QueueReader {

  @Inject private MessageRequests requests;
  @Inject private PaymentDeliveries deliveries;

  @Override
  public ConsumedQueue queue() {
    return Destinations.configured().queue(PaymentResultsListener.CONSUMER);
  }

  @Override
  public void take(Message message) {
    requests.receiveFact(
        PaymentResultsListener.CONSUMER,
        message,
        delivery -> deliveries.applyMessage(delivery).json(),
        delivery -> deliveries.noteDuplicateMessage(delivery).json());
  }
}
