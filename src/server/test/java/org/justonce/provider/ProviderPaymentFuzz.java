package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.text.SharedJson.JSON;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import org.justonce.text.StoredText;

/** What a provider answers to a payment request: any bytes, and an object with any two members. */
class ProviderPaymentFuzz {

  @FuzzTest(maxDuration = "1m")
  void anAnswerIsAPaymentThatCanBeKeptOrSaysWhatIsWrong(byte[] data) throws IOException {
    look(data);
    String[] lines = new String(data, UTF_8).split("\n", 2);
    look(answer(lines[0], lines.length > 1 ? lines[1] : "https://pay.example"));
  }

  private static void look(byte[] answer) throws IOException {
    ProviderPayment payment;
    try {
      payment = ProviderPayment.read(answer);
    } catch (IOException e) {
      assertThat(e.getMessage()).matches("(The body|id|url) [ -~]+\\.");
      return;
    }
    assertThat(payment.id()).hasSizeBetween(1, 255).matches(StoredText.FORM);
    assertThat(payment.url()).hasSizeBetween(1, 2048).matches("(?i)https?://[^/].*");
    assertThat(ProviderPayment.read(answer(payment.id(), payment.url()))).isEqualTo(payment);
  }

  private static byte[] answer(String id, String url) {
    return JSON.createObjectBuilder()
        .add("url", url)
        .add("id", id)
        .build()
        .toString()
        .getBytes(UTF_8);
  }
}
