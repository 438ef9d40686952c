package org.justonce.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.platform.ProblemException;

/** Forms, whatever they are. */
class FormRequestFuzz {

  private static final Pattern NO_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  @FuzzTest(maxDuration = "1m")
  void aFormIsPairsThatCanBeWrittenAgainOrIsNotPercentEncoded(byte[] data) {
    String form = new String(data, UTF_8);
    Map<String, List<String>> values = new LinkedHashMap<>();
    try {
      FormRequest.addPairs(form, UTF_8, values);
    } catch (ProblemException e) {
      assertThat(e.problem().status()).isEqualTo(400);
      assertThat(form).containsPattern(NO_ESCAPE);
      return;
    }
    assertThat(form).doesNotContainPattern(NO_ESCAPE);
    Map<String, List<String>> again = new LinkedHashMap<>();
    FormRequest.addPairs(written(values), UTF_8, again);
    assertThat(again).isEqualTo(values);
  }

  private static String written(Map<String, List<String>> values) {
    return values.entrySet().stream()
        .flatMap(
            pair ->
                pair.getValue().stream()
                    .map(value -> encoded(pair.getKey()) + "=" + encoded(value)))
        .collect(Collectors.joining("&"));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
