package org.example.stock.odd;

import jakarta.enterprise.inject.spi.CDI;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.example.stock.jms.Mail;

/** A listener by its descriptor alone. Open Liberty injects nothing into it. */
public class DeclaredListener implements MessageListener {

  @Override
  public void onMessage(Message message) {
    CDI.current().select(Mail.class).get().take(message);
  }
}
