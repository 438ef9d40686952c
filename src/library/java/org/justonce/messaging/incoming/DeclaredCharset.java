package org.justonce.messaging.incoming;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the charset that a bytes message declares: by name, in its content type, or by IBM MQ's
 * number (CCSID). JMS has no header for these, so each client and bridge has its own property:
 * {@code contentType}, {@code Content_HYPHEN_Type}, {@code CamelCharsetName}, {@code
 * MM_MESSAGE_ENCODING}. The inbox hashes the decoded text, so to recognize other properties would
 * change the hashes of stored messages.
 */
public final class DeclaredCharset {
  /** The property that senders are advised to use. It takes precedence over all others. */
  public static final String PROPERTY = "charset";

  /** IBM's providers always set this property, so it has the lowest precedence. */
  private static final String IBM_PROPERTY = "JMS_IBM_Character_Set";

  private static final Pattern CHARSET_PARAMETER =
      Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([^\\s\";]+)");

  private DeclaredCharset() {}

  /** Returns empty if the message declares no charset that Java supports. */
  public static Optional<Charset> of(Message message) throws JMSException {
    Optional<Charset> charset = charsetNamed(message.getObjectProperty(PROPERTY));
    for (String name : propertyNames(message)) {
      if (charset.isEmpty() && message.getObjectProperty(name) instanceof String value) {
        charset = declaredBy(name.toLowerCase(Locale.ROOT), value);
      }
    }
    if (charset.isPresent() || !message.propertyExists(IBM_PROPERTY)) {
      return charset;
    }
    return ofCcsid(String.valueOf(message.getObjectProperty(IBM_PROPERTY)));
  }

  /** IBM's providers give a name or a number. Java knows the numbers, except those of Unicode. */
  private static Optional<Charset> ofCcsid(String ccsid) {
    return switch (ccsid) {
      case "1200", "13488", "17584" -> Optional.of(StandardCharsets.UTF_16);
      case "1201" -> Optional.of(StandardCharsets.UTF_16BE);
      case "1202" -> Optional.of(StandardCharsets.UTF_16LE);
      case "1208" -> Optional.of(StandardCharsets.UTF_8);
      default ->
          charsetNamed(ccsid).or(() -> charsetNamed((ccsid.length() < 3 ? "cp0" : "cp") + ccsid));
    };
  }

  private static List<String> propertyNames(Message message) throws JMSException {
    Enumeration<?> names = message.getPropertyNames();
    return Collections.list(names).stream().map(String::valueOf).sorted().toList();
  }

  private static Optional<Charset> declaredBy(String property, String value) {
    if (property.contains("content") && property.endsWith("type")) {
      return CHARSET_PARAMETER
          .matcher(value)
          .results()
          .findFirst()
          .flatMap(found -> charsetNamed(found.group(1)));
    }
    // A numeric value describes the encoding of integers, as in JMS_IBM_Encoding.
    return Stream.of("charset", "charsetname", "encoding").anyMatch(property::endsWith)
            && !value.chars().allMatch(Character::isDigit)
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
