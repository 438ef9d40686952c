package org.justonce.it.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.justonce.platform.Sha256;

/**
 * The results that a release gave to a program, which every later build must give too.
 *
 * <p>They are in {@code <release>/programs/<program>.txt}, as lines of {@code case => result} below
 * a checksum. A wrong result stays there, and {@code corrections/<program>.txt} replaces it by a
 * line {@code release: case => result}, in a paragraph that begins with a comment on what was
 * wrong.
 *
 * @param folder holds the folders of the releases
 * @param release the name of its folder, such as {@code schema-39}
 */
public record RecordedResults(Path folder, String release, String program) {

  private static final String ARROW = " => ";
  private static final String CHECKSUM = "# Recorded from a build of the release. SHA-256: ";

  /** The results that are kept in the project. */
  public static RecordedResults of(String release, String program) {
    return new RecordedResults(Path.of("src/test/resources/released"), release, program);
  }

  /** The release that {@code -Drelease} names, if this run records instead of comparing. */
  public static Optional<String> releaseToRecord() {
    return releasedBuild().map(build -> System.getProperty("release"));
  }

  /** The {@code target} folder of the release to record, from {@code -Drelease.build}. */
  public static Optional<Path> releasedBuild() {
    return Optional.ofNullable(System.getProperty("release.build")).map(Path::of);
  }

  /**
   * Stores the results by their cases.
   *
   * @throws UncheckedIOException if the program has been recorded for this release before
   */
  public void record(Map<String, String> results) {
    List<String> lines = new ArrayList<>();
    new TreeMap<>(results).forEach((name, result) -> lines.add(name + ARROW + result));
    assertThat(lines).isNotEmpty().noneMatch(line -> line.contains("\n"));
    lines.add(0, checksumOf(lines));
    try {
      Files.createDirectories(recording().getParent());
      Files.write(recording(), lines, StandardOpenOption.CREATE_NEW);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The recorded results by their cases, as the release gave them. */
  public Map<String, String> recorded() {
    List<String> lines = read(recording());
    List<String> results = lines.subList(1, lines.size());
    assertThat(lines.get(0)).as("%s was edited", recording()).isEqualTo(checksumOf(results));
    Map<String, String> expected = new TreeMap<>();
    results.stream().map(line -> line.split(ARROW, 2)).forEach(it -> expected.put(it[0], it[1]));
    return expected;
  }

  /** The recorded results by their cases, with the corrections applied. */
  public Map<String, String> expected() {
    Map<String, String> expected = recorded();
    Path corrections = folder.resolve("corrections").resolve(program + ".txt");
    if (Files.exists(corrections)) {
      correct(expected, read(corrections));
    }
    return expected;
  }

  private void correct(Map<String, String> expected, List<String> corrections) {
    String prefix = release + ": ";
    boolean hasReason = false;
    for (String line : corrections) {
      hasReason = line.startsWith("# ") || (hasReason && !line.isBlank());
      if (line.startsWith(prefix)) {
        String[] correction = line.substring(prefix.length()).split(ARROW, 2);
        assertThat(hasReason).as("a comment says what was wrong: %s", line).isTrue();
        assertThat(expected.put(correction[0], correction[1]))
            .as("the correction changes a recorded result: %s", line)
            .isNotNull()
            .isNotEqualTo(correction[1]);
      }
    }
  }

  private Path recording() {
    return folder.resolve(release).resolve("programs").resolve(program + ".txt");
  }

  private static String checksumOf(List<String> results) {
    return CHECKSUM + Sha256.hex(String.join("\n", results));
  }

  private static List<String> read(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
