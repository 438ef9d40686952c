package org.justonce.reply;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.application.Configured;
import org.justonce.application.json.RequestDocument;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.QueueReader;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StrictJson;
import org.justonce.setting.Setting;

/**
 * What the API does with a request, for one that comes by message: its effect, its answer and the
 * note that the message was taken commit together, and whoever sends it again gets the same answer.
 *
 * <p>The answer goes to {@code JMSReplyTo}. Without one a refusal fails the message, so that it
 * ends among the dead letters, where operators see why.
 */
@ApplicationScoped
public class MessageRequests {

  private static final Log LOG = Log.of(MessageRequests.class);
  private static final int OK = 200;

  /** Only the embedded broker rejects longer ones by itself. */
  private static final int MOST_CHARACTERS = 1 << 20;

  @Inject private IdempotentReceiver receiver;
  @Inject private Replies replies;
  @Inject private UnreadReplies unread;
  @Inject @Any private Instance<QueueReader> readers;
  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @Configured(Setting.CORRELATE_BY)
  private String correlateBy;

  private DirectReplies direct;

  /** The destinations of this application. */
  private final Set<String> own = new HashSet<>();

  @PostConstruct
  void begin() {
    direct = new DirectReplies(timer, unread);
    Destinations names = Destinations.configured();
    names.topic().ifPresent(own::add);
    for (QueueReader reader : readers) {
      own.add(reader.queue().queue());
      own.add(names.deadLetters(reader.queue()));
    }
  }

  /**
   * Takes a message; for what it throws, and its transaction, see {@link IdempotentReceiver}.
   *
   * @param reading makes the command, or throws a {@link ProblemException} that says what is wrong
   * @param effect what the command does, in the transaction of the answer; what it throws rolls
   *     everything back, and the message is delivered again
   */
  public <C> void receive(
      String consumer,
      Message message,
      Function<RequestDocument, C> reading,
      Function<C, Answer> effect) {
    // the inbox cannot take such a message; if its sender cannot be told, it becomes a dead letter
    if (IdempotentReceiver.faultOf(message)
        .filter(fault -> reject(message, Problem.of(CommonProblem.MALFORMED_REQUEST, fault)))
        .isPresent()) {
      return;
    }
    take(
        consumer,
        message,
        delivery -> answer(delivery, address(message), reading, effect),
        delivery -> {
          Optional<Reply> stored = replies.lock(delivery);
          // a sender that may not make a request does not get its success either
          if (stored.filter(Reply::isSuccess).isPresent() && isForbidden(delivery, reading)) {
            throw new Rejection(
                Problem.of(
                    CommonProblem.FORBIDDEN,
                    "The message repeats a request that its sender may not make."));
          }
          return address(message).flatMap(to -> repeat(delivery, stored, to));
        });
  }

  /**
   * Takes a message that reports a fact. It takes effect even if its reply address cannot be used,
   * and becomes a dead letter when it is rejected, even if its sender is told.
   *
   * @param effect returns the body of the reply; it rejects the message with an {@link
   *     UnusableMessageException}
   * @param onDuplicate the same for a message that has taken effect; its body counts if no reply
   *     was stored then
   */
  public void receiveFact(
      String consumer,
      Message message,
      Function<Delivery, JsonObject> effect,
      Function<Delivery, JsonObject> onDuplicate) {
    Optional<ReplyAddress> sender = usableAddress(message);
    take(
        consumer,
        message,
        delivery -> {
          if (delivery.body().length() > MOST_CHARACTERS) {
            throw new Rejection(tooLong());
          }
          JsonObject body = effect.apply(delivery);
          if (sender.isPresent()) {
            replies.add(delivery, sender, OK, body.toString());
          }
        },
        delivery -> {
          JsonObject body = onDuplicate.apply(delivery);
          if (sender.isEmpty()) {
            return Optional.empty();
          }
          Optional<Reply> stored = replies.lock(delivery);
          if (stored.isEmpty()) {
            replies.add(delivery, sender, OK, body.toString());
            return Optional.empty();
          }
          return repeat(delivery, stored, sender.get());
        });
  }

  /** For a duplicate, the function returns the reply that an earlier requester still waits for. */
  private void take(
      String consumer,
      Message message,
      Consumer<Delivery> effect,
      Function<Delivery, Optional<Reply>> onDuplicate) {
    AtomicReference<Optional<Reply>> displaced = new AtomicReference<>(Optional.empty());
    try {
      receiver.receive(
          consumer, message, effect, delivery -> displaced.set(onDuplicate.apply(delivery)));
    } catch (DeliveryFailedException e) {
      rejection(e.failure()).ifPresent(problem -> reject(message, problem));
      throw e;
    }
    displaced.get().ifPresent(reply -> direct.send(reply.to(), reply.messages()));
  }

  private Optional<Reply> repeat(Delivery delivery, Optional<Reply> stored, ReplyAddress to) {
    replies.repeat(delivery, to);
    return stored.filter(reply -> reply.isOwedToAnotherThan(to));
  }

  /** Empty for a failure that a later delivery may not have. */
  private static Optional<Problem> rejection(Exception failure) {
    if (failure instanceof MessageIdReusedException) {
      return Optional.of(
          Problem.of(
              MessagingProblem.MESSAGE_ID_REUSED,
              failure.getMessage() + ". Send this message under a new id."));
    }
    if (failure instanceof Rejection rejection) {
      return Optional.of(rejection.problem);
    }
    return failure instanceof UnusableMessageException
        ? Optional.of(Problem.of(CommonProblem.MALFORMED_REQUEST, failure.getMessage()))
        : Optional.empty();
  }

  /** Fails a delivery with a reason for operators, and a problem for the sender. */
  private static final class Rejection extends UnusableMessageException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    Rejection(Problem problem) {
      super(problem.detail());
      this.problem = problem;
    }
  }

  /** Returns whether the sender has been told. */
  private boolean reject(Message message, Problem problem) {
    return usableAddress(message).filter(to -> direct.reject(message, to, problem)).isPresent();
  }

  private Optional<ReplyAddress> address(Message message) {
    return ReplyAddress.of(message, own, correlateBy);
  }

  private Optional<ReplyAddress> usableAddress(Message message) {
    try {
      return address(message);
    } catch (RuntimeException e) {
      LOG.trace("Cannot reply to a message", e);
      return Optional.empty();
    }
  }

  private static boolean isForbidden(Delivery delivery, Function<RequestDocument, ?> reading) {
    try {
      Object unused = reading.apply(document(delivery.body()));
      return false;
    } catch (ProblemException e) {
      return e.problem().type() == CommonProblem.FORBIDDEN;
    }
  }

  private <C> void answer(
      Delivery delivery,
      Optional<ReplyAddress> sender,
      Function<RequestDocument, C> reading,
      Function<C, Answer> effect) {
    C command;
    try {
      command = reading.apply(document(delivery.body()));
    } catch (ProblemException e) {
      refuse(delivery, sender, e.problem());
      return;
    }
    Answer answer = effect.apply(command);
    if (answer instanceof Answer.Done done) {
      replies.add(delivery, sender, done.status(), done.body().toString());
    } else {
      refuse(delivery, sender, ((Answer.Refused) answer).problem());
    }
  }

  private static Problem tooLong() {
    return Problem.of(
        CommonProblem.PAYLOAD_TOO_LARGE,
        "The message has more than " + MOST_CHARACTERS + " characters.");
  }

  private static RequestDocument document(String body) {
    if (body.length() > MOST_CHARACTERS) {
      throw new ProblemException(tooLong());
    }
    try {
      return new RequestDocument(StrictJson.object(body));
    } catch (StrictJson.Malformed e) {
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, e.getMessage());
    }
  }

  /** What may pass is no answer: the message is delivered again. */
  private void refuse(Delivery delivery, Optional<ReplyAddress> sender, Problem problem) {
    if (problem.type().retryable()) {
      throw new ProblemException(problem);
    }
    if (sender.isEmpty()) {
      throw new UnusableMessageException(words(problem));
    }
    replies.add(delivery, sender, problem.status(), DirectReplies.json(problem));
  }

  private static String words(Problem problem) {
    return problem.errors().isEmpty()
        ? problem.detail()
        : problem.errors().stream()
            .map(error -> error.field() + " " + error.detail())
            .collect(Collectors.joining("; "));
  }
}
