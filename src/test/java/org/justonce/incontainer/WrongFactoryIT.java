package org.justonce.incontainer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.justonce.messaging.jms.FactoryProbe;

/** Tests that the error for a wrong JMS factory, which blocks all events, names the setting. */
@InContainer
class WrongFactoryIT {

  private static final String SETTING = "justonce.outbox.transacted-factory";

  @Deployment
  static WebArchive archive() {
    return TestedArchive.create();
  }

  @Test
  void aJndiNameThatIsNotAFactoryIsReportedWithTheSetting() {
    for (String name : List.of("jms/nothing", "jdbc/justonce")) {
      assertThatThrownBy(() -> FactoryProbe.probe(name)).hasMessageContainingAll(SETTING, name);
    }
  }

  @Test
  void aFactoryWithoutLocalTransactionsIsReportedWithTheSetting() {
    assertThatThrownBy(() -> FactoryProbe.probe("jms/justonce"))
        .hasMessageContainingAll(SETTING, "local transactions");
  }
}
