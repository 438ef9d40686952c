package org.justonce.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the start checks all of Artemis' members that are used by reflection. */
class ArtemisCheckTest {

  private static final Path SOURCES = Path.of("src/server/java/org/justonce/broker");

  /** A string that is the last or a middle argument of a call, and looks like a member's name. */
  private static final Pattern MEMBER_NAME =
      Pattern.compile(
          "(?:invoke|invokeBoolean|call|field|set|getMethod|getDeclaredField)\\([^\";]*\"([a-z]\\w*)\"|\\), \"([a-z]\\w*)\"\\)");

  @ParameterizedTest
  @ValueSource(strings = {"ArtemisActivation", "ArtemisPair"})
  void eachMemberThatAClassUsesByReflectionIsChecked(String user) throws IOException {
    List<String> used =
        MEMBER_NAME
            .matcher(Files.readString(SOURCES.resolve(user + ".java")))
            .results()
            .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
            .toList();
    String[] parts = Files.readString(SOURCES.resolve("ArtemisCheck.java")).split("\"\"\"", -1);
    StringBuilder textBlocks = new StringBuilder();
    for (int i = 1; i < parts.length; i += 2) {
      textBlocks.append(parts[i]);
    }
    assertThat(used).isNotEmpty().isSubsetOf(textBlocks.toString().split("[\\s.]+", -1));
  }
}
