package org.justonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Base64;
import java.util.List;
import org.justonce.idempotency.administration.RecordCursor;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.MessageCursor;
import org.justonce.node.paging.ListCursor;

/** Places and names that clients send back, and make up. */
class CursorFuzz {

  @FuzzTest(maxDuration = "1m")
  void whatWasNeverGivenOutIsNoPlace(byte[] data) {
    String text = new String(data, UTF_8);
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    for (String token : List.of(text, encoded)) {
      ListCursor.decode(token).ifPresent(known -> assertThat(known.encode()).isEqualTo(token));
      MessageCursor.decode(token).ifPresent(known -> assertThat(known.encode()).isEqualTo(token));
      RecordCursor.decode(token).ifPresent(known -> assertThat(known.encode()).isEqualTo(token));
      DeadLetterId.decode(token).ifPresent(known -> assertThat(known.encode()).isEqualTo(token));
    }
  }
}
