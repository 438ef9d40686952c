import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/**
 * Places an order as a partner without HTTP would. The reference is the partner's own order number:
 * the same order sent again is answered, and not placed again. The queue for answers lasts, so an
 * answer that comes late is there at the next start.
 */
public class OrderByMessage {

  private static final long PATIENCE_MS = 30_000;

  public static void main(String[] args) throws Exception {
    if (args.length != 4) {
      System.err.println("usage: OrderByMessage ANSWERS TENANT REFERENCE SKU");
      System.exit(2);
    }
    String user = System.getenv().getOrDefault("JUSTONCE_BROKER_USER", "justonce");
    String password =
        System.getenv().getOrDefault("JUSTONCE_BROKER_PASSWORD", "development-only");
    String prefix = System.getenv().getOrDefault("JUSTONCE_MESSAGES_PREFIX", "");
    String url = System.getenv().getOrDefault("JUSTONCE_BROKER_URL", "tcp://127.0.0.1:61616");
    String order =
        """
        {"tenant":"%s","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
            .formatted(args[1], args[2], args[3]);
    try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
        JMSContext jms = factory.createContext(user, password)) {
      Queue answers = jms.createQueue(args[0]);
      JMSConsumer consumer = jms.createConsumer(answers);
      TextMessage message = jms.createTextMessage(order);
      jms.createProducer().setJMSReplyTo(answers).send(jms.createQueue(prefix + "justonce.orders"), message);
      for (Message answer = consumer.receive(PATIENCE_MS);
          answer != null;
          answer = consumer.receive(PATIENCE_MS)) {
        System.out.println(answer.getIntProperty("status") + " " + answer.getBody(String.class));
        if (message.getJMSMessageID().equals(answer.getJMSCorrelationID())) {
          return;
        }
      }
      System.err.println("no answer yet: run the same again");
      System.exit(1);
    }
  }
}
