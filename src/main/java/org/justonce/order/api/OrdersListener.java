package org.justonce.order.api;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.reply.MessageRequests;

/**
 * The queue's door for orders: {@code justonce.orders}. For the transaction see {@link
 * MessageRequests}.
 */
@MessageDriven(name = "OrdersListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class OrdersListener implements MessageListener {

  /** Its name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "orders";

  @Inject private OrdersReader reader;

  @Override
  public void onMessage(Message message) {
    reader.take(message);
  }
}
