import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.util.HashSet;
import java.util.Set;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/**
 * Prints the events of orders, each once, until it is stopped. Arguments: the name of the durable subscription; what
 * is sent while it is stopped waits under that name. A real subscriber keeps the ids that it has taken in the database
 * of its effects, in the same transaction. With {@code --unsubscribe} after the name, it deletes the subscription.
 */
public class ReceiveOrderEvents {

  public static void main(String[] arguments) throws Exception {
    String prefix = System.getenv().getOrDefault("JUSTONCE_MESSAGES_PREFIX", "");
    String url = System.getenv().getOrDefault("JUSTONCE_BROKER_URL", "tcp://127.0.0.1:61616");
    String user = System.getenv().getOrDefault("JUSTONCE_BROKER_USER", "justonce");
    String password = System.getenv().getOrDefault("JUSTONCE_BROKER_PASSWORD", "development-only");
    Set<String> taken = new HashSet<>();
    try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
        JMSContext jms = factory.createContext(user, password, JMSContext.CLIENT_ACKNOWLEDGE)) {
      if (arguments.length > 1 && arguments[1].equals("--unsubscribe")) {
        jms.unsubscribe(arguments[0]);
        System.out.println("deleted " + arguments[0]);
        return;
      }
      JMSConsumer events = jms.createSharedDurableConsumer(jms.createTopic(prefix + "justonce.order-events"), arguments[0]);
      System.out.println("subscribed as " + arguments[0]);
      for (Message event = events.receive(); event != null; event = events.receive()) {
        if (taken.add(event.getStringProperty("id"))) {
          System.out.println(event.getBody(String.class));
        }
        event.acknowledge();
      }
      System.out.println("the broker is gone; what comes meanwhile waits for " + arguments[0]);
    }
  }
}
