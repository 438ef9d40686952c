package org.justonce.provider.inbound;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * The queue's door for payment facts: {@code justonce.payment-results}.
 *
 * <p>A message is acknowledged after its inbox row and its effect have committed together, or when
 * it is a duplicate; anything else throws, and the broker delivers again.
 *
 * <p>Transaction: none around the listener, so that the broker's session is no part of the
 * database's transaction; a crash between commit and acknowledge delivers again, which the inbox
 * recognises.
 */
@MessageDriven(name = "PaymentResultsListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PaymentResultsListener implements MessageListener {

  /** Its name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "payment-results";

  @Inject private PaymentResultsReader reader;

  @Override
  public void onMessage(Message message) {
    reader.take(message);
  }
}
