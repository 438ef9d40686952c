package org.justonce.idempotency.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.ArrayList;
import java.util.List;
import org.justonce.idempotency.admission.WaitPreference;

/** The headers that the API layer reads, with whatever a client puts into them. */
class KeyHeaderFuzz {

  @FuzzTest(maxDuration = "1m")
  void aHeaderIsAKeyThatCanBeKeptOrIsRefused(FuzzedDataProvider data) {
    List<String> fields = new ArrayList<>();
    for (int i = data.consumeInt(1, 3); i > 0; i--) {
      fields.add(data.consumeString(3000));
    }
    try {
      String key = IdempotencyKey.parse(fields).value();
      assertThat(key).hasSizeBetween(1, 255).matches("[\\x21-\\x7E]+");
      String quoted = "\"" + key.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
      assertThat(IdempotencyKey.parse(List.of(quoted)).value()).isEqualTo(key);
    } catch (IdempotencyKey.Invalid e) {
      assertThat(e).hasMessageNotContaining("\n");
    }
    WaitPreference.seconds(fields).ifPresent(seconds -> assertThat(seconds).isNotNegative());
  }
}
