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
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.messaging.jms.Destinations;
import org.justonce.node.Configured;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.setting.Setting;
import org.justonce.text.StrictJson;

/**
 * Adds replies to the {@link IdempotentReceiver}, which has the inbox entry, the commit and the
 * retry. A reply is stored in the transaction of its effect, so a duplicate gets the first reply.
 *
 * <p>The reply goes to {@code JMSReplyTo}. Without that header, a rejection fails the message, so
 * that it becomes a dead letter and operators see the reason.
 */
@ApplicationScoped
public class ReplyingInbox {

  private static final Log LOG = Log.of(ReplyingInbox.class);
  private static final int OK = 200;

  /** The limit of a message body. Only the embedded broker rejects longer bodies by itself. */
  private static final int MAX_CHARACTERS = 1 << 20;

  @Inject private IdempotentReceiver receiver;
  @Inject private Replies replies;
  @Inject @Any private Instance<QueueReader> readers;
  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @Configured(Setting.CORRELATE_BY)
  private String correlateBy;

  private DirectReplies directReplies;

  /** The application's own queues and topic, to which no reply may go. */
  private final Set<String> ownDestinations = new HashSet<>();

  @PostConstruct
  void initialize() {
    directReplies = new DirectReplies(timer);
    Destinations names = Destinations.configured();
    names.topic().ifPresent(ownDestinations::add);
    for (QueueReader reader : readers) {
      ownDestinations.add(reader.queue().queue());
      ownDestinations.add(names.deadLetters(reader.queue()));
    }
  }

  /**
   * Executes a command unless its message id is in the inbox. For exceptions and the transaction,
   * see {@link IdempotentReceiver}.
   *
   * @param parser reads the command, or throws a {@link ProblemException} that says what is wrong
   * @param effect executes the command; an exception rolls everything back, and the message is
   *     delivered again
   */
  public <C> void executeOnce(
      String consumer,
      Message message,
      Function<RequestDocument, C> parser,
      Function<C, CommandResult> effect) {
    // A message with unusable headers or body is rejected by a reply, or else becomes a dead
    // letter.
    if (IdempotentReceiver.faultOf(message)
        .or(() -> Correlation.faultOf(message))
        .filter(fault -> sendRejection(message, unusableProblem(message, fault)))
        .isPresent()) {
      return;
    }
    AtomicReference<Optional<Reply>> owedReply = new AtomicReference<>(Optional.empty());
    try {
      receiver.receive(
          consumer,
          message,
          first -> {
            requireValidCorrelation(message);
            executeAndStoreReply(first, address(message), parser, effect);
          },
          duplicate -> {
            requireValidCorrelation(message);
            owedReply.set(repeatCommandReply(duplicate, message, parser));
          });
    } catch (DeliveryFailedException e) {
      rejection(message, e.failure()).ifPresent(problem -> sendRejection(message, problem));
      throw e;
    }
    owedReply.get().ifPresent(reply -> directReplies.send(reply.message()));
  }

  /**
   * Applies an event unless its message id is in the inbox. The event takes effect even if its
   * reply address cannot be used, and a rejected event always becomes a dead letter.
   *
   * @param effect returns the body of the reply; it rejects the message with an {@link
   *     UnusableMessageException}
   * @param onDuplicate runs instead for a duplicate; its result is the reply if the first delivery
   *     stored none
   */
  public void applyOnce(
      String consumer,
      Message message,
      Function<Delivery, JsonObject> effect,
      Function<Delivery, JsonObject> onDuplicate) {
    Optional<ReplyAddress> replyTo = usableAddress(message);
    AtomicReference<Optional<Reply>> owedReply = new AtomicReference<>(Optional.empty());
    try {
      receiver.receive(
          consumer,
          message,
          first -> {
            requireValidCorrelation(message);
            if (first.body().length() > MAX_CHARACTERS) {
              throw new Rejection(tooLongProblem());
            }
            JsonObject body = effect.apply(first);
            if (replyTo.isPresent()) {
              replies.add(first, replyTo, OK, body.toString());
            }
          },
          duplicate -> {
            requireValidCorrelation(message);
            JsonObject body = onDuplicate.apply(duplicate);
            owedReply.set(replyTo.flatMap(to -> repeatEventReply(duplicate, to, body)));
          });
    } catch (DeliveryFailedException e) {
      rejection(message, e.failure()).ifPresent(problem -> sendRejection(message, problem));
      throw e;
    }
    owedReply.get().ifPresent(reply -> directReplies.send(reply.message()));
  }

  /** Schedules the stored reply again. Returns what {@link #resend} returns. */
  private Optional<Reply> repeatCommandReply(
      Delivery duplicate, Message message, Function<RequestDocument, ?> parser) {
    Optional<Reply> stored = replies.lock(duplicate);
    // A sender that may not make the request must not read its stored result either.
    if (stored.filter(Reply::isSuccess).isPresent() && isForbidden(duplicate, parser)) {
      throw new Rejection(
          Problem.of(
              CommonProblem.FORBIDDEN,
              "The message repeats a request that its sender may not make."));
    }
    return address(message).flatMap(to -> resend(duplicate, stored, to));
  }

  /** The same for an event, whose reply is {@code body} if the first delivery stored none. */
  private Optional<Reply> repeatEventReply(Delivery duplicate, ReplyAddress to, JsonObject body) {
    Optional<Reply> stored = replies.lock(duplicate);
    if (stored.isEmpty()) {
      replies.add(duplicate, Optional.of(to), OK, body.toString());
      return Optional.empty();
    }
    return resend(duplicate, stored, to);
  }

  private static void requireValidCorrelation(Message message) {
    Optional<String> fault = Correlation.faultOf(message);
    if (fault.isPresent()) {
      throw new UnusableMessageException(fault.get());
    }
  }

  /** Returns the reply if an earlier requester is still owed it, to be sent after the commit. */
  private Optional<Reply> resend(Delivery delivery, Optional<Reply> stored, ReplyAddress to) {
    replies.scheduleResend(delivery, to);
    return stored.filter(reply -> reply.isPendingForOtherRequester(to));
  }

  /** Returns the problem to reply with; empty if a redelivery may succeed. */
  private static Optional<Problem> rejection(Message message, Exception failure) {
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
        ? Optional.of(unusableProblem(message, failure.getMessage()))
        : Optional.empty();
  }

  private static Problem unusableProblem(Message message, String fault) {
    return IdempotentReceiver.isOversized(message)
        ? Problem.of(CommonProblem.PAYLOAD_TOO_LARGE, fault)
        : Problem.of(CommonProblem.MALFORMED_REQUEST, fault);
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

  /** Sends a rejection without storing it. Returns whether it was sent. */
  private boolean sendRejection(Message message, Problem problem) {
    return usableAddress(message)
        .filter(to -> directReplies.reject(message, to, problem))
        .isPresent();
  }

  private Optional<ReplyAddress> address(Message message) {
    return ReplyAddress.of(message, ownDestinations, correlateBy);
  }

  private Optional<ReplyAddress> usableAddress(Message message) {
    try {
      return address(message);
    } catch (RuntimeException e) {
      LOG.trace("Cannot reply to a message", e);
      return Optional.empty();
    }
  }

  private static boolean isForbidden(Delivery delivery, Function<RequestDocument, ?> parser) {
    try {
      var _ = parser.apply(document(delivery.body()));
      return false;
    } catch (ProblemException e) {
      return e.problem().type() == CommonProblem.FORBIDDEN;
    }
  }

  private <C> void executeAndStoreReply(
      Delivery delivery,
      Optional<ReplyAddress> replyTo,
      Function<RequestDocument, C> parser,
      Function<C, CommandResult> effect) {
    C command;
    try {
      command = parser.apply(document(delivery.body()));
    } catch (ProblemException e) {
      storeRejection(delivery, replyTo, e.problem());
      return;
    }
    switch (effect.apply(command)) {
      case CommandResult.Done(int status, JsonObject body) ->
          replies.add(delivery, replyTo, status, body.toString());
      case CommandResult.Rejected(Problem problem) -> storeRejection(delivery, replyTo, problem);
    }
  }

  private static Problem tooLongProblem() {
    return Problem.of(
        CommonProblem.PAYLOAD_TOO_LARGE,
        "The message has more than " + MAX_CHARACTERS + " characters.");
  }

  private static RequestDocument document(String body) {
    if (body.length() > MAX_CHARACTERS) {
      throw new ProblemException(tooLongProblem());
    }
    try {
      return new RequestDocument(StrictJson.object(body));
    } catch (StrictJson.Malformed e) {
      throw new ProblemException(CommonProblem.MALFORMED_REQUEST, e.getMessage());
    }
  }

  /** Stores a final rejection as the reply. A temporary problem causes a redelivery instead. */
  private void storeRejection(Delivery delivery, Optional<ReplyAddress> replyTo, Problem problem) {
    if (problem.type().retryable()) {
      throw new ProblemException(problem);
    }
    if (replyTo.isEmpty()) {
      throw new UnusableMessageException(describe(problem));
    }
    replies.add(delivery, replyTo, problem.status(), DirectReplies.json(problem));
  }

  private static String describe(Problem problem) {
    return problem.errors().isEmpty()
        ? problem.detail()
        : problem.errors().stream()
            .map(error -> error.field() + " " + error.detail())
            .collect(Collectors.joining("; "));
  }
}
