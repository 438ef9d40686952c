package org.justonce.provider.generic;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.ProblemException;

/** The headers of callbacks, with whatever somebody puts into them who has no secret. */
class CallbackHeadersFuzz {

  private final WebhookVerifier verifier =
      new WebhookVerifier(
          Map.of("acme-pay", List.of(WebhookSecret.unknown())),
          Duration.ofMinutes(5),
          () -> Instant.EPOCH);

  @FuzzTest(maxDuration = "1m")
  void nothingIsBelievedAndWhatCannotBeReadIsRefused(FuzzedDataProvider data) {
    Map<String, List<String>> fields =
        Map.of(
            "webhook-id", values(data, 300),
            "webhook-timestamp", values(data, 40),
            "webhook-signature", values(data, 300));
    String provider = data.consumeBoolean() ? "acme-pay" : data.consumeString(40);
    boolean isTwice = fields.values().stream().anyMatch(values -> values.size() > 1);
    try {
      Optional<WebhookHeaders> read = WebhookHeaders.read(fields::get);
      assertThat(isTwice).isFalse();
      assertThat(read.isEmpty())
          .isEqualTo(fields.get("webhook-signature").stream().allMatch(String::isBlank));
      read.ifPresent(
          headers -> {
            assertThat(headers.id()).hasSizeBetween(1, 255).doesNotContain(".");
            assertThat(verifier.isGenuine(provider, headers, data.consumeRemainingAsBytes()))
                .isFalse();
          });
    } catch (ProblemException e) {
      assertThat(e.problem().status()).isEqualTo(400);
    }
  }

  /** None, one as a rule, or two. */
  private static List<String> values(FuzzedDataProvider data, int maxLength) {
    int count =
        switch (data.consumeInt(0, 9)) {
          case 0 -> 0;
          case 1 -> 2;
          default -> 1;
        };
    return Stream.generate(() -> data.consumeString(maxLength)).limit(count).toList();
  }
}
