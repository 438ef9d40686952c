package org.justonce.order;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.reply.MessageRequests;

/**
 * The queue's door for orders: {@code justonce.orders}. For the transaction see {@link
 * MessageRequests}.
 */
@MessageDriven(name = "OrdersListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class OrdersListener implements MessageListener {

  /** What it takes its messages from, as the server's configuration connects it. */
  public static final ConsumedQueue QUEUE = new ConsumedQueue("orders", "justonce.orders");

  @Inject private OrdersReader reader;

  @Override
  public void onMessage(Message message) {
    reader.take(message);
  }
}
