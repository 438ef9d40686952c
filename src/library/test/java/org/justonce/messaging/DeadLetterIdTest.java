package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterIdTest {

  @Test
  void whatWasEncodedIsReadAgain() {
    for (DeadLetterId id :
        new DeadLetterId[] {
          new DeadLetterId("ID:1", null, "ID:1"),
          new DeadLetterId(null, 7L, "no-id-5"),
          new DeadLetterId("ID:'\"\n", Long.MAX_VALUE, "é😀\0")
        }) {
      assertThat(id.encode()).matches("[A-Za-z0-9_-]+");
      assertThat(DeadLetterId.decode(id.encode())).contains(id);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "x",
        "{}",
        "[]",
        "[null,null,'a']",
        "['ID:1',null]",
        "['ID:1',null,null]",
        "['ID:1',1.5,'a']",
        "['ID:1',9223372036854775808,'a']",
        "[1,2,'a']",
        "['ID:1','2','a']",
        "['ID:1',2,3]",
        "['ID:1',2,'a','b']",
        "['ID:1', 2,'a']"
      })
  void nothingElseIsRead(String json) {
    String text =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    assertThat(DeadLetterId.decode(text)).isEmpty();
    assertThat(DeadLetterId.decode(json)).isEmpty();
  }

  @Test
  void theRecipientIsPartOfTheId() {
    DeadLetterId id = new DeadLetterId("ID:1", 2L, "a", "shop");
    assertThat(DeadLetterId.decode(id.encode())).contains(id);
  }

  @Test
  void anIdThatTellsTheMessageFromNoOtherIsNone() {
    assertThatThrownBy(() -> new DeadLetterId(null, null, "a"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
