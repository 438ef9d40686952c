package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.justonce.payment.PaymentFact;

/** What providers tell by the queue and by callbacks, whatever it is. */
class PaymentEventFuzz {

  @FuzzTest(maxDuration = "1m")
  void anEventIsAFactThatCanBeKeptOrSaysWhatIsWrong(byte[] data) {
    String text = new String(data, UTF_8);
    try {
      look(PaymentEventReader.ofMessage(text));
    } catch (PaymentEventReader.Unreadable e) {
      assertThat(e.getMessage()).isNotBlank();
    }
    try {
      look(PaymentEventReader.ofCallback("acme-pay", text));
    } catch (PaymentEventReader.Unreadable e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  private static void look(PaymentEvent event) {
    if (event instanceof PaymentEvent.Settled settled) {
      PaymentFact fact = settled.fact();
      assertThat(fact.amountMinor()).isPositive();
      assertThat(fact.currency()).matches("[A-Z]{3}");
      assertThat(fact.providerRef()).isNotBlank();
    } else if (event instanceof PaymentEvent.Incomplete incomplete) {
      assertThat(incomplete.reason()).isNotBlank();
    }
  }
}
