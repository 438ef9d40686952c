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
 * The recorded results of running a test program against an earlier release. Later builds must give
 * the same results.
 *
 * <p>{@code <release>/programs/<program>.txt} holds a checksum and lines of {@code case => result}.
 * A recording is never edited. To override a wrong result, add {@code release: case => result} to
 * {@code corrections/<program>.txt}, below a comment that gives the reason.
 *
 * @param folder the parent of the release folders
 * @param release the release's folder, named for its database schema, such as {@code schema-39}
 */
public record RecordedResults(Path folder, String release, String program) {

  private static final String ARROW = " => ";
  private static final String CHECKSUM_PREFIX = "# Recorded from a build of the release. SHA-256: ";

  /** Returns the recording that is checked in under {@code src/test/resources}. */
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
   * Stores the results by test case name.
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

  public boolean exists() {
    return Files.exists(recording());
  }

  /** The recorded results by test case name, as the release gave them. */
  public Map<String, String> recorded() {
    List<String> lines = read(recording());
    List<String> results = lines.subList(1, lines.size());
    assertThat(lines.get(0)).as("%s was edited", recording()).isEqualTo(checksumOf(results));
    Map<String, String> expected = new TreeMap<>();
    results.stream()
        .map(line -> line.split(ARROW, 2))
        .forEach(parts -> expected.put(parts[0], parts[1]));
    return expected;
  }

  /** The recorded results by test case name, with the corrections applied. */
  public Map<String, String> expected() {
    Map<String, String> expected = recorded();
    Path corrections = folder.resolve("corrections").resolve(program + ".txt");
    if (Files.exists(corrections)) {
      applyCorrections(expected, read(corrections));
    }
    return expected;
  }

  private void applyCorrections(Map<String, String> expected, List<String> corrections) {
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
    return CHECKSUM_PREFIX + Sha256.hex(String.join("\n", results));
  }

  private static List<String> read(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
