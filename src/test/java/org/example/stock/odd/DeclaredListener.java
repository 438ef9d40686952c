package org.example.stock.odd;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.example.stock.jms.Mail;

/**
 * A message-driven bean that is declared only in a deployment descriptor. It looks up {@link Mail},
 * because Open Liberty injects nothing into such a bean.
 */
public class DeclaredListener implements MessageListener {

  @Override
  public void onMessage(Message message) {
    CDI.current().select(Mail.class).get().process(message);
  }
}
