package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.ProductSources;
import org.justonce.fixture.UncheckedIo;

/**
 * Tests that the last release's names of settings, queues, topics and JNDI resources still occur in
 * the sources.
 *
 * <p>In a name, {@code *} stands for a part that the operator chooses.
 */
class NamesPromiseTest {

  private static final String NAMES_FILE = "names.txt";

  /** Matches a complete name in a Java string, XML attribute, server variable or property key. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?m)(?:\"|\\$\\{|^)"
              + "(justonce\\.(?:[a-z0-9-]+\\.)*[a-z0-9-]+|justonce/[\\w-]+|(?:jdbc|jms)/justonce)"
              + "(?:\"|}|=)");

  private static final Pattern NAME_PREFIX = Pattern.compile("\"(justonce\\.(?:[a-z0-9-]+\\.)+)\"");
  private static final Pattern NAME_SUFFIX = Pattern.compile("\"(\\.[a-z0-9-]+)\"");

  /** Matches the gateway and endpoint settings, which the code appends to a prefix. */
  private static final Pattern PREFIXED_SETTING =
      Pattern.compile("(?:name = PREFIX \\+ |\\b(?:text|number|isSecond|apply)\\()\"([a-z.-]+)\"");

  private static final Pattern LAUNCHER_SETTING = Pattern.compile("\\bget\\(\"(http\\.[a-z.]+)\"");

  private static final Pattern ROUTE_SETTING = Pattern.compile("\\bof \\+ \"([a-z-]+)\"");

  /** The released names that this version removes on purpose, as the upgrade page says. */
  private static final Set<String> REMOVED_NAMES =
      Set.of(
          "justonce.approval.strict",
          "justonce.idempotency.anonymous-keys",
          "justonce.idempotency.compatibility",
          "justonce.outbox.async-factory",
          "justonce.outbox.senders");

  @Test
  void everyReleasedNameIsStillKnownUnlessItWasRemovedOnPurpose() throws IOException {
    Set<String> names = namesInSources();
    names.removeAll(REMOVED_NAMES);
    Promises.writeCurrent(NAMES_FILE, names);
    assertThat(Promises.missingLines(NAMES_FILE, names))
        .as("released names that nothing reads")
        .containsExactlyInAnyOrderElementsOf(REMOVED_NAMES);
  }

  /** Guards the patterns above: a setting that they miss would not be recorded for any release. */
  @Test
  void everyDocumentedSettingIsFound() throws IOException {
    String manual =
        read(Path.of("src/docs/reference/settings.md"))
            .replaceAll("<[a-z]+>", "*")
            .replace(".demo.", ".*.");

    assertThat(findAll(Pattern.compile("(?m)^\\| `(justonce\\.[a-z0-9.*-]+)`"), manual))
        .isNotEmpty()
        .isSubsetOf(namesInSources());
  }

  private static Set<String> namesInSources() throws IOException {
    Set<String> names = new TreeSet<>();
    List<Path> folders = new ArrayList<>(ProductSources.JAVA_FOLDERS);
    folders.addAll(List.of(Path.of("src/server/resources/META-INF"), Path.of("liberty")));
    for (Path folder : folders) {
      try (Stream<Path> files = Files.walk(folder)) {
        files.filter(Files::isRegularFile).forEach(file -> names.addAll(namesIn(read(file))));
      }
    }
    return names;
  }

  private static String read(Path file) {
    return UncheckedIo.get(() -> Files.readString(file));
  }

  private static Set<String> namesIn(String text) {
    Set<String> names = new TreeSet<>(findAll(NAME, text));
    findAll(LAUNCHER_SETTING, text).forEach(name -> names.add("justonce." + name));
    for (String prefix : findAll(NAME_PREFIX, text)) {
      findAll(NAME_SUFFIX, text).forEach(suffix -> names.add(prefix + "*" + suffix));
      findAll(PREFIXED_SETTING, text).forEach(suffix -> names.add(prefix + suffix));
      findAll(ROUTE_SETTING, text).forEach(suffix -> names.add(prefix + "routes.*." + suffix));
    }
    return names;
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(result -> result.group(1)).toList();
  }

  @Test
  void aNameCountsWhereItIsReadButNotWhereAMessageMentionsIt() {
    assertThat(
            namesIn(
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
