package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.FieldError;

class FormMembersTest {

  @Test
  void whatWasTypedInIsReadAsTheApiReadsIt() {
    RequestDocument document =
        new FormFields()
            .with("name", "n")
            .withNumber("count", "1290")
            .withNumber("largest", "9223372036854775807")
            .with("roles", List.of("a", "b"))
            .document();
    assertThat(document.text("name")).isEqualTo("n");
    assertThat(document.int64("count")).isEqualTo(1290);
    assertThat(document.int64("largest")).isEqualTo(Long.MAX_VALUE);
    assertThat(document.texts("roles", 3)).containsExactly("a", "b");
    document.refuseUnknownMembers();
    assertThat(document.errors()).isEmpty();
  }

  @Test
  void anEmptyFieldIsAbsentAndWhatIsNoNumberIsRefusedAsOne() {
    RequestDocument document =
        new FormFields()
            .with("name", "")
            .with("other", (String) null)
            .withNumber("none", "")
            .withNumber("count", "12.90")
            .withNumber("too-large", "9223372036854775808")
            .withNumber("endless", "9".repeat(41))
            .document();
    document.text("name");
    document.text("other");
    document.int64("none");
    document.int64("count");
    document.int64("too-large");
    document.int64("endless");
    assertThat(document.errors())
        .extracting(FieldError::field, FieldError::code)
        .containsExactlyInAnyOrder(
            tuple("name", "required"),
            tuple("other", "required"),
            tuple("none", "required"),
            tuple("count", "wrong-type"),
            tuple("too-large", "range"),
            tuple("endless", "wrong-type"));
  }
}
