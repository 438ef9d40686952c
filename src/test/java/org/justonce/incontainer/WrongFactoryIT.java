package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.justonce.messaging.EventTopic;
import org.justonce.messaging.WriteBarrier;

/** Tests that the error for a wrong JMS factory, which blocks all events, names the setting. */
@InContainer
@SuppressWarnings("deprecation") // tests the deprecated lookup of a factory by JNDI name
class WrongFactoryIT {

  private static final String SETTING = "justonce.outbox.transacted-factory";
  private static final EventTopic TOPIC = new EventTopic("justonce.order-events", "_AMQ_DUPL_ID");

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @Test
  void aJndiNameThatIsNotAFactoryIsReportedWithTheSetting() {
    for (String name : List.of("jms/nothing", "jdbc/justonce")) {
      assertThatThrownBy(() -> WriteBarrier.on(name, TOPIC)).hasMessageContainingAll(SETTING, name);
    }
  }

  @Test
  void aFactoryWithoutLocalTransactionsIsReportedWithTheSetting() {
    assertThatThrownBy(WriteBarrier.on("jms/justonce", TOPIC)::await)
        .hasMessageContainingAll(SETTING, "local transactions");
  }
}
