package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.Charset;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The encoding that a bytes message declares. JMS has no header for it, so each client and bridge
 * has its own property: {@code contentType}, {@code Content_HYPHEN_Type}, {@code CamelCharsetName},
 * {@code MM_MESSAGE_ENCODING}, {@code JMS_IBM_Character_Set}. They are told by how their names end.
 */
final class DeclaredCharset {
  /** The one that the manual advises. It counts before all others. */
  static final String PROPERTY = "charset";

  /** IBM's providers set it whether or not the sender did, so it counts last. It may be a CCSID. */
  private static final String OF_IBM = "JMS_IBM_Character_Set";

  /** The CCSIDs of Unicode, which Java does not know by number. */
  private static final Map<String, String> UNICODE_CCSIDS =
      Map.of(
          "1200",
          "UTF-16",
          "1201",
          "UTF-16BE",
          "1202",
          "UTF-16LE",
          "1208",
          "UTF-8",
          "13488",
          "UTF-16",
          "17584",
          "UTF-16");

  private static final Pattern NAMES_A_TYPE = Pattern.compile("(?i).*content.{0,8}type");
  private static final Pattern NAMES_A_CHARSET = Pattern.compile("(?i).*(charset(name)?|encoding)");
  private static final Pattern PARAMETER =
      Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([^\\s\";]+)");

  private DeclaredCharset() {}

  /** Empty if it declares none that Java knows. */
  static Optional<Charset> of(Message message) throws JMSException {
    Optional<Charset> charset = named(message.getObjectProperty(PROPERTY));
    for (String name : names(message)) {
      if (charset.isEmpty() && message.getObjectProperty(name) instanceof String value) {
        charset = declaredBy(name, value);
      }
    }
    if (charset.isPresent() || !message.propertyExists(OF_IBM)) {
      return charset;
    }
    String ibm = String.valueOf(message.getObjectProperty(OF_IBM));
    return named(UNICODE_CCSIDS.getOrDefault(ibm, ibm))
        .or(() -> named((ibm.length() < 3 ? "cp0" : "cp") + ibm));
  }

  private static List<String> names(Message message) throws JMSException {
    Enumeration<?> names = message.getPropertyNames();
    return Collections.list(names).stream().map(String::valueOf).sorted().toList();
  }

  private static Optional<Charset> declaredBy(String property, String value) {
    if (NAMES_A_TYPE.matcher(property).matches()) {
      return PARAMETER.matcher(value).results().findFirst().flatMap(found -> named(found.group(1)));
    }
    // a number there is the encoding of integers, as in JMS_IBM_Encoding
    return NAMES_A_CHARSET.matcher(property).matches() && !value.matches("[0-9]+")
        ? named(value)
        : Optional.empty();
  }

  private static Optional<Charset> named(Object name) {
    try {
      return name instanceof String text
          ? Optional.of(Charset.forName(text.strip()))
          : Optional.empty();
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }
}
