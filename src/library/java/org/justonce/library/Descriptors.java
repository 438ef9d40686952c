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

/** Searches the deployment descriptors of jars for what CDI does not tell. */
final class Descriptors {

  private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");

  private Descriptors() {}

  /** The matches in all files of that name in {@code META-INF}, without their comments. */
  static List<MatchResult> find(ClassLoader loader, String name, Pattern wanted) {
    List<MatchResult> found = new ArrayList<>();
    for (URL descriptor : loader.resources("META-INF/" + name).toList()) {
      try (InputStream bytes = descriptor.openStream()) {
        String text = new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        wanted.matcher(COMMENT.matcher(text).replaceAll("")).results().forEach(found::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found;
  }
}
