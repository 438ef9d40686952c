package org.example.stock.jms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import org.example.stock.jms.Tracking.UnknownParcelException;
import org.justonce.messaging.IdempotentReceiver;

/** Receives object messages with the code that the manual shows. */
@ApplicationScoped
public class Scans {

  @Inject private IdempotentReceiver receiver;
  @Inject private Tracking tracking;

  public void onMessage(Message message) {
    receiver.receive(
        "scans",
        message,
        one -> one.getBody(Scan.class).parcel() + "@" + one.getBody(Scan.class).time(),
        one -> one.getBody(Scan.class).toString(),
        delivery -> register(message));
  }

  private void register(Message message) {
    try {
      tracking.register(message.getBody(Scan.class));
    } catch (JMSException | UnknownParcelException e) {
      throw new IllegalStateException(e);
    }
  }
}
