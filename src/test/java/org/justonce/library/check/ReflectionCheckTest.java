package org.justonce.library.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.LoggedLines;

/** Tests the warning at the start about members that are used by reflection. */
class ReflectionCheckTest {

  /** A string that is the last or a middle argument of a call, and looks like a member's name. */
  private static final Pattern MEMBER_NAME =
      Pattern.compile(
          "(?:invoke|invokeBoolean|call|field|set|getMethod|getDeclaredField)\\([^\";]*\"([a-z]\\w*)\"|\\), \"([a-z]\\w*)\"\\)");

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

  @ParameterizedTest
  @CsvSource({
    "main/java/org/justonce/broker/ArtemisActivation, main/java/org/justonce/broker/ArtemisCheck",
    "main/java/org/justonce/broker/ArtemisPair, main/java/org/justonce/broker/ArtemisCheck"
  })
  void eachMemberThatAClassUsesByReflectionIsChecked(String user, String check) throws IOException {
    List<String> used =
        MEMBER_NAME
            .matcher(Files.readString(Path.of("src", user + ".java")))
            .results()
            .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
            .toList();
    String[] parts = Files.readString(Path.of("src", check + ".java")).split("\"\"\"", -1);
    StringBuilder textBlocks = new StringBuilder();
    for (int i = 1; i < parts.length; i += 2) {
      textBlocks.append(parts[i]);
    }
    assertThat(used).isNotEmpty().isSubsetOf(textBlocks.toString().split("[\\s.]+", -1));
  }
}
