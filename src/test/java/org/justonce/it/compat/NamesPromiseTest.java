package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.ProductSources;

/**
 * Settings keep their names, and so do the queue, the topic and the resources that a server, a
 * broker or an application defines for this one.
 *
 * <p>A name with a part that operators choose has {@code *} for it.
 */
class NamesPromiseTest {

  private static final String FILE = "names.txt";

  /** A whole text of a Java file, an attribute or a variable of the server, or a property. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?m)(?:\"|\\$\\{|^)"
              + "(justonce\\.(?:[a-z0-9-]+\\.)*[a-z0-9-]+|justonce/[\\w-]+|(?:jdbc|jms)/justonce)"
              + "(?:\"|}|=)");

  private static final Pattern BEGINNING = Pattern.compile("\"(justonce\\.(?:[a-z0-9-]+\\.)+)\"");
  private static final Pattern END = Pattern.compile("\"(\\.[a-z0-9-]+)\"");

  /** Where the settings of the gateway and of endpoints stand behind a prefix. */
  private static final Pattern AFTER_PREFIX =
      Pattern.compile("(?:name = PREFIX \\+ |\\b(?:text|number|isSecond|apply)\\()\"([a-z.-]+)\"");

  private static final Pattern OF_LAUNCHER = Pattern.compile("\\bget\\(\"(http\\.[a-z.]+)\"");

  private static final Pattern OF_ROUTE = Pattern.compile("\\bof \\+ \"([a-z-]+)\"");

  /** Still accepted. They tuned ways of sending that are gone. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("justonce.outbox.async-factory", "justonce.outbox.senders");

  @ParameterizedTest
  @MethodSource(Promises.RELEASES)
  void everyReleasedNameIsStillKnown(String release) throws IOException {
    Set<String> names = namesInSources();
    names.addAll(WITHOUT_EFFECT);
    Promises.write(FILE, names);
    assertThat(Promises.gone(release, FILE, names))
        .as("released names that nothing reads")
        .isEmpty();
  }

  /** A setting that the patterns miss would be promised by no release. */
  @Test
  void everyDocumentedSettingIsFound() throws IOException {
    String manual =
        read(Path.of("src/docs/configuration.md"))
            .replaceAll("<[a-z]+>", "*")
            .replace(".demo.", ".*.");

    assertThat(found(Pattern.compile("(?m)^\\| `(justonce\\.[a-z0-9.*-]+)`"), manual))
        .isNotEmpty()
        .isSubsetOf(namesInSources());
  }

  private static Set<String> namesInSources() throws IOException {
    Set<String> names = new TreeSet<>();
    List<Path> folders = new ArrayList<>(ProductSources.JAVA_FOLDERS);
    folders.addAll(List.of(Path.of("src/main/resources/META-INF"), Path.of("liberty")));
    for (Path folder : folders) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.filter(Files::isRegularFile).forEach(file -> names.addAll(names(read(file))));
      }
    }
    return names;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<String> names(String text) {
    Set<String> names = new TreeSet<>(found(NAME, text));
    found(OF_LAUNCHER, text).forEach(name -> names.add("justonce." + name));
    for (String beginning : found(BEGINNING, text)) {
      found(END, text).forEach(end -> names.add(beginning + "*" + end));
      found(AFTER_PREFIX, text).forEach(end -> names.add(beginning + end));
      found(OF_ROUTE, text).forEach(end -> names.add(beginning + "routes.*." + end));
    }
    return names;
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(result -> result.group(1)).toList();
  }

  @Test
  void aNameIsKnownWhereItIsReadAndNotWhereATextTellsOfIt() {
    assertThat(
            names(
                """
                @ConfigProperty(name = "justonce.lease")
                "justonce.gone is not negative"
                <dataSource jndiName="jdbc/justonce" host="${justonce.db.host}"/>
                justonce.outbox.topic=justonce.order-events
                String prefix = "justonce.providers." + name;
                prefix + ".url";
                """))
        .containsExactly(
            "jdbc/justonce",
            "justonce.db.host",
            "justonce.lease",
            "justonce.outbox.topic",
            "justonce.providers.*.url");
  }
}
