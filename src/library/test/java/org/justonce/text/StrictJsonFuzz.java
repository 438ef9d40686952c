package org.justonce.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import jakarta.json.JsonObject;

/** Bodies of requests, whatever they are. */
class StrictJsonFuzz {

  @FuzzTest(maxDuration = "1m")
  void aBodyIsOneObjectOrIsRefused(byte[] data) throws StrictJson.Malformed {
    JsonObject object;
    try {
      object = StrictJson.object(data);
    } catch (StrictJson.Malformed e) {
      assertThat(e.getMessage()).isNotBlank();
      return;
    }
    assertThat(StrictJson.object(object.toString())).isEqualTo(object);
  }
}
