package org.justonce.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a server has logged, as an operator's tool reads it. */
record LogLines(String text) {

  /** What Open Liberty, WildFly and Payara write before the text. */
  private static final Pattern WARNING =
      Pattern.compile(
          "(?m)^(?:\\[[^]\\n]+\\] [0-9a-f]{8} org\\.justonce\\.\\S+ +[WE] "
              + "|\\S+ \\S+ (?:WARNING|SEVERE) \\[org\\.justonce\\.\\S+ \\(.*?\\) "
              + "|\\[.*\\[(?:WARNING|SEVERE)] \\[] \\[org\\.justonce\\..*?\\[levelValue: \\d+] +(?:\\[\\[\\n  )?)(.*?)(?:]])?$");

  private static final Pattern FIELDS = Pattern.compile("^\\[([^]]*)] ");
  private static final Pattern FIELD =
      Pattern.compile("(request|tenant|key|order|message|trace)=([A-Za-z0-9._~:/@%-]+)");

  Stream<String> lines() {
    return text.lines();
  }

  /** The texts of this application's warnings and errors. */
  Stream<String> ofTheApplication() {
    return WARNING.matcher(text).results().map(line -> line.group(1));
  }

  /** Those of them that say this. */
  Stream<String> containing(String part) {
    return ofTheApplication().filter(line -> line.contains(part));
  }

  /** The fields with which a text begins; each stands there once. */
  static Map<String, String> fields(String text) {
    Matcher fields = FIELDS.matcher(text);
    assertThat(fields.find()).as(text).isTrue();
    Map<String, String> read = new LinkedHashMap<>();
    for (String each : fields.group(1).split(" ")) {
      Matcher field = FIELD.matcher(each);
      assertThat(field.matches()).as(text).isTrue();
      assertThat(read.put(field.group(1), field.group(2))).as(text).isNull();
    }
    return read;
  }
}
