package org.justonce.messaging.deadletter;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/**
 * The sender of dead letters, which does what some messages ask for after they were taken and sent,
 * and before either is committed: wait for a gate's file, or fail.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
public class PausedRedrive extends DeadLetterSender {

  /** The string property with the gate's file. */
  public static final String GATE = "testGate";

  /** The string property with a file, without which the message is not sent after all. */
  public static final String FAILURE = "testFailure";

  private static final Logger LOG = Logger.getLogger(PausedRedrive.class.getName());
  private static final Duration LONGEST = Duration.ofSeconds(25);
  private static final Duration LOOK_EVERY = Duration.ofMillis(10);

  @Override
  void send(Session jms, Destination to, Message message) throws JMSException {
    super.send(jms, to, message);
    String gate = message.getStringProperty(GATE);
    if (gate != null) {
      LOG.info("INSIDE redrive " + message.getStringProperty("messageId") + ";");
      long begin = System.nanoTime();
      while (!Files.exists(Path.of(gate)) && System.nanoTime() - begin < LONGEST.toNanos()) {
        LockSupport.parkNanos(LOOK_EVERY.toNanos());
      }
    }
    String failure = message.getStringProperty(FAILURE);
    if (failure != null && !Files.exists(Path.of(failure))) {
      throw new JMSException("a failure of the tests");
    }
  }
}
