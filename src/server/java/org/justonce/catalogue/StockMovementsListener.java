package org.justonce.catalogue;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.Destinations;
import org.justonce.reply.CommandResult;
import org.justonce.reply.QueueReader;
import org.justonce.reply.ReplyingInbox;

/**
 * Applies the messages of {@code justonce.stock-movements}, once for each message id.
 *
 * <p>Transaction: the inbox commits its entry, the effect and the reply together. The broker's
 * session is no part of that transaction, and acknowledges afterwards.
 */
@MessageDriven(name = "StockMovementsListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class StockMovementsListener implements MessageListener {

  /** The consumer's name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "stock-movements";

  private static final int CREATED = 201;
  private static final int OK = 200;

  @Inject private ReplyingInbox inbox;
  @Inject private Catalogue catalogue;

  @Override
  public void onMessage(Message message) {
    inbox.executeOnce(
        CONSUMER, message, document -> MoveStock.read(document.text("sku"), document), this::move);
  }

  private CommandResult move(MoveStock command) {
    return switch (catalogue.moveStock(command, "justonce.stock-movements")) {
      case MovementResult.Moved(StockMovement movement) ->
          new CommandResult.Done(CREATED, movement.json());
      case MovementResult.AlreadyMoved(StockMovement movement) ->
          new CommandResult.Done(OK, movement.json());
      case MovementResult.Rejected rejected -> new CommandResult.Rejected(rejected.problem());
    };
  }

  /** The same listener as a CDI bean, through which the queue is monitored, or polled. */
  @ApplicationScoped
  static class Reader extends StockMovementsListener implements QueueReader {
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
