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
 * Finds the charset that a bytes message declares. JMS has no header for it, so each client and
 * bridge has its own property: {@code contentType}, {@code Content_HYPHEN_Type}, {@code
 * CamelCharsetName}, {@code MM_MESSAGE_ENCODING}, {@code JMS_IBM_Character_Set}. These properties
 * are recognised by the ends of their names.
 */
final class DeclaredCharset {
  /** The property that senders are advised to use. It takes precedence over all others. */
  static final String PROPERTY = "charset";

  /** IBM's providers always set this property, so it has the lowest precedence. */
  private static final String IBM_PROPERTY = "JMS_IBM_Character_Set";

  /** IBM's charset numbers (CCSIDs) for Unicode, which Java does not know. */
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

  private static final Pattern CONTENT_TYPE_PROPERTY = Pattern.compile("(?i).*content.{0,8}type");
  private static final Pattern CHARSET_PROPERTY =
      Pattern.compile("(?i).*(charset(name)?|encoding)");
  private static final Pattern CHARSET_PARAMETER =
      Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([^\\s\";]+)");

  private DeclaredCharset() {}

  /** Returns empty if the message declares no charset that Java supports. */
  static Optional<Charset> of(Message message) throws JMSException {
    Optional<Charset> charset = charsetNamed(message.getObjectProperty(PROPERTY));
    for (String name : propertyNames(message)) {
      if (charset.isEmpty() && message.getObjectProperty(name) instanceof String value) {
        charset = declaredBy(name, value);
      }
    }
    if (charset.isPresent() || !message.propertyExists(IBM_PROPERTY)) {
      return charset;
    }
    String ccsid = String.valueOf(message.getObjectProperty(IBM_PROPERTY));
    return charsetNamed(UNICODE_CCSIDS.getOrDefault(ccsid, ccsid))
        .or(() -> charsetNamed((ccsid.length() < 3 ? "cp0" : "cp") + ccsid));
  }

  private static List<String> propertyNames(Message message) throws JMSException {
    Enumeration<?> names = message.getPropertyNames();
    return Collections.list(names).stream().map(String::valueOf).sorted().toList();
  }

  private static Optional<Charset> declaredBy(String property, String value) {
    if (CONTENT_TYPE_PROPERTY.matcher(property).matches()) {
      return CHARSET_PARAMETER
          .matcher(value)
          .results()
          .findFirst()
          .flatMap(found -> charsetNamed(found.group(1)));
    }
    // A numeric value describes the encoding of integers, as in JMS_IBM_Encoding.
    return CHARSET_PROPERTY.matcher(property).matches() && !value.matches("[0-9]+")
        ? charsetNamed(value)
        : Optional.empty();
  }

  private static Optional<Charset> charsetNamed(Object name) {
    try {
      return name instanceof String text
          ? Optional.of(Charset.forName(text.strip()))
          : Optional.empty();
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }
}
