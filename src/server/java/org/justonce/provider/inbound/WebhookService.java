package org.justonce.provider.inbound;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.justonce.log.CallContext;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.retry.MessageFailures;
import org.justonce.node.Configured;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.problem.AnswerException;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.WebhookResult;
import org.justonce.setting.Setting;
import org.justonce.throttle.FairQueue;

/**
 * Takes the callbacks of payment providers. Nothing is asked of the database for one that is not
 * genuine; of those that are, so many take effect at once that others keep their connections.
 */
@ApplicationScoped
class WebhookService {

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  @Inject private PaymentProviders providers;
  @Inject private ProviderEventReceiver receiver;
  @Inject private MessageFailures failures;
  @Inject private ProviderEventStore events;
  @Inject private RejectedWebhooks refused;
  @Inject private FairQueue queue;

  @Inject
  @Configured(Setting.WEBHOOK_MAX_CONCURRENT)
  private int maxConcurrent;

  private FairQueue.Lane permits;

  @PostConstruct
  void open() {
    permits = queue.addLane(maxConcurrent);
  }

  /**
   * Takes a callback. Of deliveries of one event at once the first takes effect, and the others
   * wait for its end.
   *
   * <p>Transaction: a new one, committed when this returns; an id that came with another body is
   * noted in one of its own.
   *
   * @param headers all values that the request has for a name
   * @param body as received
   * @throws AnswerException 401 {@code signature-invalid}
   * @throws ProblemException 400 {@code malformed-request} when the body is no event; 409 {@code
   *     message-id-reused}; 503 {@code busy} when too many are under way. Nothing has taken effect.
   */
  DeliveryOutcome receive(String provider, Function<String, List<String>> headers, byte[] body) {
    return switch (providers.callback(provider, headers, body)) {
      case WebhookResult.Verified callback -> receiveVerified(provider, callback);
      case WebhookResult.Ignored _ -> DeliveryOutcome.REDUNDANT;
      case WebhookResult.Rejected(ProviderEventStore.Reason reason) -> {
        if (reason != null) {
          refused.add(provider, reason);
        }
        throw WebhookProblem.notSigned();
      }
    };
  }

  private DeliveryOutcome receiveVerified(String provider, WebhookResult.Verified callback) {
    Delivery delivery = callback.toDelivery(provider);
    CallContext.current().message(delivery.messageId());
    if (!callback.isValidUtf8()) {
      events.recordInNewTransaction(provider, delivery, ProviderEventStore.Reason.UNREADABLE);
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, "The body is not UTF-8.");
    }
    FairQueue.Permit permit =
        permits
            .acquire(provider, Set.of(provider), LONGEST_WAIT)
            .orElseThrow(
                () ->
                    new ProblemException(
                        CommonProblem.BUSY, "Too many callbacks are being processed."));
    try {
      return receiver.receiveWebhook(provider, callback);
    } catch (PaymentEventReader.Unreadable e) {
      events.recordInNewTransaction(provider, delivery, ProviderEventStore.Reason.UNREADABLE);
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, e.getMessage());
    } catch (MessageIdReusedException e) {
      if (providers.find(provider).filter(PaymentProvider::listsEvents).isPresent()) {
        // the id identifies the event: another release or API version may have worded it otherwise
        return DeliveryOutcome.DUPLICATE;
      }
      failures.note(delivery, 1, e.getMessage());
      throw new ProblemException(
          MessagingProblem.MESSAGE_ID_REUSED,
          MessagingProblem.MESSAGE_ID_REUSED.description().explanation());
    } finally {
      permit.close();
    }
  }
}
