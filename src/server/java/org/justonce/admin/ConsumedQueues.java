package org.justonce.admin;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.broker.OutboundDestinations;
import org.justonce.catalogue.StockMovementsListener;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.Destinations;
import org.justonce.order.api.OrdersListener;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.provider.inbound.PaymentResultsListener;

/** The JMS destinations whose dead letters operators see. */
public final class ConsumedQueues {

  private ConsumedQueues() {}

  /** Returns the input queues, starting with payment results, then the topic and the replies. */
  public static List<ConsumedQueue> all() {
    Destinations names = Destinations.configured();
    Stream<ConsumedQueue> inputs =
        Stream.of(
                PaymentResultsListener.CONSUMER,
                OrdersListener.CONSUMER,
                StockMovementsListener.CONSUMER)
            .map(names::queue);
    return Stream.concat(inputs, OutboundDestinations.of(names).stream()).toList();
  }

  /**
   * Finds a queue by its configured name or its default name.
   *
   * @param name null or empty for the queue of payment results
   * @throws ProblemException 400 {@code invalid-parameter} if no queue has this name
   */
  public static ConsumedQueue named(String name) {
    if (name == null || name.isEmpty()) {
      return all().get(0);
    }
    return all().stream()
        .filter(queue -> queue.queue().equals(name) || name.equals("justonce." + queue.consumer()))
        .findFirst()
        .orElseThrow(
            () ->
                new ProblemException(
                    CommonProblem.INVALID_PARAMETER,
                    "'queue' must be one of "
                        + all().stream().map(ConsumedQueue::queue).collect(Collectors.joining(", "))
                        + "."));
  }
}
