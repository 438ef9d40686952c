package org.justonce.catalogue;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.QueueReader;
import org.justonce.reply.Answer;
import org.justonce.reply.MessageRequests;

/** Applies the movements of the stock that come by message. */
@ApplicationScoped
class StockMovementsReader implements QueueReader {

  private static final int CREATED = 201;
  private static final int OK = 200;

  @Inject private MessageRequests requests;
  @Inject private Catalogue catalogue;

  @Override
  public ConsumedQueue queue() {
    return Destinations.configured().queue(StockMovementsListener.CONSUMER);
  }

  @Override
  public void take(Message message) {
    requests.receive(
        StockMovementsListener.CONSUMER,
        message,
        document -> MoveStock.read(document.text("sku"), document),
        this::move);
  }

  private Answer move(MoveStock command) {
    MovementResult result = catalogue.move(command, "justonce.stock-movements");
    if (result instanceof MovementResult.Moved moved) {
      return new Answer.Done(CREATED, moved.movement().json());
    }
    if (result instanceof MovementResult.MovedBefore before) {
      return new Answer.Done(OK, before.movement().json());
    }
    return new Answer.Refused(((MovementResult.Refused) result).problem());
  }
}
