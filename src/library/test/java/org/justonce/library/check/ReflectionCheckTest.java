package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.LoggedLines;

/** Tests the warning at the start about members that are used by reflection. */
class ReflectionCheckTest {

  @AutoClose private final LoggedLines log = new LoggedLines(ReflectionCheck.class);

  @Test
  void inheritedMethodsPrivateFieldsAndTheirMembersAreFound() {
    ReflectionCheck.warnIfMissing(
        this, "java.util.ArrayList hashCode elementData stream.count", "");
    assertThat(log.messages()).isEmpty();
  }

  @Test
  void oneWarningNamesEachMissingMemberAndTheConsequence() {
    ReflectionCheck.warnIfMissing(
        this, "java.util.List size gone stream.gone\norg.example.Gone size", "Requests fail.");
    assertThat(log.messages())
        .singleElement()
        .asString()
        .contains(
            "java.util.List#gone, java.util.List#stream.gone, org.example.Gone#size by",
            "Requests fail.");
  }
}
