package org.justonce.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Searches the deployment descriptors of jars for information that CDI does not provide. */
final class Descriptors {

  private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");

  private Descriptors() {}

  /** Returns the matches in all {@code META-INF} files of that name, ignoring XML comments. */
  static List<MatchResult> find(ClassLoader loader, String name, Pattern pattern) {
    List<MatchResult> matches = new ArrayList<>();
    for (URL descriptor : loader.resources("META-INF/" + name).toList()) {
      try (InputStream bytes = descriptor.openStream()) {
        String text = new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        pattern.matcher(COMMENT.matcher(text).replaceAll("")).results().forEach(matches::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return matches;
  }
}
