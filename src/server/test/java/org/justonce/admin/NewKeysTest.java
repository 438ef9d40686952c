package org.justonce.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class NewKeysTest {

  private final NewKeys keys = new NewKeys();

  @Test
  void aKeyIsThereOnce() {
    keys.keep("1", "jo_secret");
    assertThat(keys.take("2")).isNull();
    assertThat(keys.take(null)).isNull();
    assertThat(keys.take("1")).isEqualTo("jo_secret");
    assertThat(keys.take("1")).isNull();
  }

  @Test
  void aSessionThatIsStoredHoldsNoKey() throws Exception {
    keys.keep("1", "jo_secret");
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(stored)) {
      out.writeObject(keys);
    }
    assertThat(stored.toString(StandardCharsets.ISO_8859_1)).doesNotContain("jo_secret");
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(stored.toByteArray()))) {
      assertThat(((NewKeys) in.readObject()).take("1")).isNull();
    }
  }
}
