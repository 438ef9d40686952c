package org.justonce.reply;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.application.json.RequestDocument;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.OutgoingMessage;
import org.justonce.messaging.QueueReader;
import org.justonce.messaging.TransactedSender;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.platform.CallContext;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StrictJson;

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
  private static final String NO_CONTEXT_PATH = "";

  @Inject private IdempotentReceiver receiver;
  @Inject private Replies replies;
  @Inject @Any private Instance<QueueReader> readers;
  @Resource private ManagedScheduledExecutorService timer;

  /** The destinations of this application. */
  private final Set<String> own = new HashSet<>();

  @PostConstruct
  void begin() {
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
    if (IdempotentReceiver.faultOf(message)
        .filter(fault -> rejectAtOnce(message, fault))
        .isPresent()) {
      return;
    }
    receiver.receive(
        consumer,
        message,
        delivery -> answer(delivery, ReplyAddress.of(message, own), reading, effect),
        delivery -> repeat(delivery, message, reading));
  }

  /**
   * For a message that the inbox cannot take. False if no reply could be sent: it then becomes a
   * dead letter.
   */
  private boolean rejectAtOnce(Message message, String fault) {
    try {
      return ReplyAddress.of(message, own)
          .filter(to -> send(to, Problem.of(CommonProblem.MALFORMED_REQUEST, fault)))
          .isPresent();
    } catch (RuntimeException e) {
      LOG.trace("Cannot reply to an unusable message", e);
      return false;
    }
  }

  private boolean send(ReplyAddress to, Problem problem) {
    OutgoingMessage reply =
        to.message(
            Identifiers.next(), problem.status(), json(problem), CallContext.current().trace());
    return !TransactedSender.configured()
        .sendWithin(ReplyRelay.LONGEST_SEND, timer, List.of(reply), Function.identity())
        .sent()
        .isEmpty();
  }

  /** A sender that may not make a request does not get its success either. */
  private void repeat(Delivery delivery, Message message, Function<RequestDocument, ?> reading) {
    if (isForbidden(delivery, reading) && replies.isSuccess(delivery)) {
      throw new UnusableMessageException(
          "The message repeats a request that its sender may not make.");
    }
    ReplyAddress.of(message, own).ifPresent(to -> replies.repeat(delivery, to));
  }

  private static boolean isForbidden(Delivery delivery, Function<RequestDocument, ?> reading) {
    try {
      Object unused = reading.apply(document(delivery.body()));
      return false;
    } catch (ProblemException e) {
      return e.problem().type() == CommonProblem.FORBIDDEN;
    }
  }

  private static String json(Problem problem) {
    return new String(problem.toBytes(NO_CONTEXT_PATH), StandardCharsets.UTF_8);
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

  private static RequestDocument document(String body) {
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
    replies.add(delivery, sender, problem.status(), json(problem));
  }

  private static String words(Problem problem) {
    return problem.errors().isEmpty()
        ? problem.detail()
        : problem.errors().stream()
            .map(error -> error.field() + " " + error.detail())
            .collect(Collectors.joining("; "));
  }
}
