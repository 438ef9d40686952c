package org.justonce.catalogue;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.reply.MessageRequests;

/**
 * The queue's door for movements of the stock: {@code justonce.stock-movements}. For the
 * transaction see {@link MessageRequests}.
 */
@MessageDriven(name = "StockMovementsListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class StockMovementsListener implements MessageListener {

  /** Its name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "stock-movements";

  @Inject private StockMovementsReader reader;

  @Override
  public void onMessage(Message message) {
    reader.take(message);
  }
}
