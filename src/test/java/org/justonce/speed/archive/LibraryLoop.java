package org.justonce.speed.archive;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.justonce.idempotency.Once;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxMessage;

/**
 * Repeats one kind of work for the given time, inside the example bookshop, and responds with the
 * nanoseconds of each repetition. Each kind inserts one business row in a transaction.
 */
@WebServlet("/loop")
public class LibraryLoop extends HttpServlet {

  /** What is done beside the insert. */
  public enum Work {
    JDBC_INSERT,
    JDBC_WITH_OWN_KEY_TABLE,
    ONCE,
    JMS_AFTER_COMMIT,
    SEND,
    SEND_ORDERED
  }

  /** The stored result. */
  public record Receipt(String id) {}

  /** How many order keys take turns. */
  public static final int ORDER_KEYS = 1_000;

  private static final long serialVersionUID = 1L;
  private static final String BODY = "x".repeat(200);

  @Inject private transient Outbox outbox;
  @Inject private transient Once once;
  @Resource private transient UserTransaction transaction;

  @Resource(lookup = "jdbc/bookshop")
  private transient DataSource database;

  @Resource(lookup = "jms/bookshop")
  private transient ConnectionFactory broker;

  @Resource(lookup = "jms/shipments")
  private transient Queue shipments;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    Work work = Work.valueOf(request.getParameter("work"));
    long end = System.nanoTime() + Duration.parse(request.getParameter("for")).toNanos();
    StringJoiner latencies = new StringJoiner(" ");
    try {
      for (long begin = System.nanoTime(); begin - end < 0; begin = System.nanoTime()) {
        run(work, UUID.randomUUID().toString());
        latencies.add(String.valueOf(System.nanoTime() - begin));
      }
    } catch (Exception e) {
      throw new ServletException(e);
    }
    response.getWriter().print(latencies);
  }

  private void run(Work work, String id) throws Exception {
    transaction.begin();
    switch (work) {
      case JDBC_INSERT, JMS_AFTER_COMMIT -> insert(id);
      case JDBC_WITH_OWN_KEY_TABLE -> {
        execute("INSERT INTO own_key (id) VALUES (?) ON CONFLICT DO NOTHING", id);
        insert(id);
        execute("UPDATE own_key SET result = id WHERE id = ?", id);
      }
      case ONCE -> once.call("speed", id, Duration.ofDays(1), Receipt.class, () -> insert(id));
      case SEND -> outbox.send(message(insert(id)));
      case SEND_ORDERED -> {
        int key = ThreadLocalRandom.current().nextInt(ORDER_KEYS);
        outbox.send(message(insert(id)).orderedBy(String.valueOf(key)));
      }
    }
    transaction.commit();
    if (work == Work.JMS_AFTER_COMMIT) {
      try (JMSContext jms = broker.createContext()) {
        jms.createProducer().setProperty("receipt", id).send(shipments, BODY);
      }
    }
  }

  private OutboxMessage message(Receipt receipt) {
    return OutboxMessage.to(shipments).text(BODY).property("receipt", receipt.id());
  }

  private Receipt insert(String id) throws SQLException {
    execute("INSERT INTO entry (customer, text) VALUES ('speed', ?)", id);
    return new Receipt(id);
  }

  private void execute(String sql, String id) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, id);
      statement.executeUpdate();
    }
  }
}
