package org.justonce.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests webhook signing secrets. After a rotation, old ones stay valid for an overlap period. */
class SecretsTest {

  private static final Instant NOW = Instant.ofEpochSecond(1_614_265_330);
  private static final byte[] BODY = "{\"test\": 2432232314}".getBytes(UTF_8);

  @Test
  void theSignatureMatchesTheStandardWebhooksTestVector() {
    Secrets secrets = new Secrets("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw@" + Long.MAX_VALUE);
    assertThat(secrets.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", NOW, BODY))
        .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
  }

  @Test
  void aSecretSurvivesASecondRotationAndExpiresWithItsOwnOverlap() {
    Secrets inUse = Secrets.generate();
    Secrets rotatedTwice =
        inUse.rotated(NOW, Duration.ofHours(1)).rotated(NOW, Duration.ofHours(2));
    Instant later = NOW.plus(Duration.ofHours(1));
    assertThat(rotatedTwice.sign("a", NOW, BODY).split(" "))
        .hasSize(3)
        .contains(inUse.sign("a", NOW, BODY));
    assertThat(rotatedTwice.sign("a", later, BODY).split(" "))
        .hasSize(2)
        .doesNotContain(inUse.sign("a", later, BODY));
  }

  @Test
  void aRotationWithoutOverlapExpiresAllOlderSecrets() {
    Secrets secrets =
        Secrets.generate().rotated(NOW, Duration.ofDays(7)).rotated(NOW, Duration.ZERO);
    assertThat(secrets.countValidAt(NOW)).isEqualTo(1);
    assertThat(secrets.toString()).doesNotContain(secrets.newest());
  }
}
