package org.justonce.messaging.incoming;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.messaging.UnusableMessageException;

/** Reads the body of a text message or a bytes message as a string. */
public final class MessageText {
  /** The body size limit: 2^20 characters of up to four bytes each. */
  private static final long MAX_BYTES = 4L << 20;

  /**
   * Justonce's own resource adapter for Artemis sets this on a message whose oversized body it
   * drops.
   */
  private static final String EXCEEDED_PROPERTY = "justonceExceedsBytes";

  private static final String NOT_TEXT_ERROR = "The message is not a text message.";
  private static final String BYTE_ORDER_MARK = "\ufeff";

  /** The order matters: the byte order mark of UTF-32LE begins with that of UTF-16LE. */
  private static final List<Charset> BOM_CHARSETS =
      Stream.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE")
          .map(Charset::forName)
          .toList();

  private MessageText() {}

  /** Returns empty if the message has no readable text. */
  public static Optional<String> tryRead(Message message) throws JMSException {
    try {
      return Optional.of(read(message));
    } catch (UnusableMessageException e) {
      return Optional.empty();
    }
  }

  /** Returns the text, or throws an {@link UnusableMessageException} with the reason. */
  static String read(Message message) throws JMSException {
    requireWhole(message);
    if (message instanceof BytesMessage bytes && bytes.getBodyLength() > 0) {
      return decode(bytes);
    }
    String text = message instanceof TextMessage textMessage ? textMessage.getText() : null;
    if (text == null) {
      throw new UnusableMessageException(NOT_TEXT_ERROR);
    }
    return text;
  }

  /** Whether the resource adapter has dropped the body because of its size. */
  public static boolean isOversized(Message message) {
    return MessageValidator.optionalProperty(message, EXCEEDED_PROPERTY) != null;
  }

  /** Throws an {@link UnusableMessageException} if the resource adapter has dropped the body. */
  static void requireWhole(Message message) {
    String limit = MessageValidator.optionalProperty(message, EXCEEDED_PROPERTY);
    if (limit != null) {
      throw new UnusableMessageException(
          "The message has more than " + limit + " bytes, and was not read.");
    }
  }

  /** At most so many characters of the text, without half a surrogate pair; null for null. */
  public static String beginning(String text, int length) {
    if (text == null || text.length() <= length) {
      return text;
    }
    return text.substring(
        0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
  }

  private static String decode(BytesMessage message) throws JMSException {
    if (message.getBodyLength() > MAX_BYTES) {
      throw new UnusableMessageException("The message has more than " + MAX_BYTES + " bytes.");
    }
    byte[] bytes = new byte[(int) message.getBodyLength()];
    message.reset();
    message.readBytes(bytes);
    message.reset();
    Optional<Charset> declared = charsetFromBom(bytes);
    if (declared.isEmpty()) {
      declared = DeclaredCharset.of(message);
    }
    // UTF-8 is tried before a single-byte charset, which JMS providers declare for any bytes. Real
    // single-byte text is hardly ever valid UTF-8 unless it is ASCII.
    Optional<String> utf8 =
        declared.isEmpty() || isSingleByte(declared.get())
            ? decode(bytes, StandardCharsets.UTF_8)
            : Optional.empty();
    if (utf8.isPresent()) {
      return utf8.get();
    }
    Charset charset =
        declared.orElseThrow(
            () ->
                new UnusableMessageException(
                    "The message is not a text message, and its bytes are not UTF-8. Declare their encoding in the property charset, by a name such as ISO-8859-1."));
    return decode(bytes, charset)
        .orElseThrow(
            () ->
                new UnusableMessageException(
                    "The message is not a text message, and its bytes are not valid "
                        + charset
                        + ", which it declares."));
  }

  private static Optional<Charset> charsetFromBom(byte[] bytes) {
    return BOM_CHARSETS.stream()
        .filter(
            charset -> {
              byte[] mark = BYTE_ORDER_MARK.getBytes(charset);
              return bytes.length >= mark.length
                  && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
            })
        .findFirst();
  }

  private static boolean isSingleByte(Charset charset) {
    return charset.canEncode() && charset.newEncoder().maxBytesPerChar() == 1;
  }

  private static Optional<String> decode(byte[] bytes, Charset charset) {
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      // UTF-8 keeps its byte order mark, because existing inbox hashes include the mark.
      boolean dropsMark =
          text.startsWith(BYTE_ORDER_MARK) && !charset.equals(StandardCharsets.UTF_8);
      // A NUL shows that the bytes are binary, or UTF-16 without a byte order mark.
      return Optional.of(dropsMark ? text.substring(1) : text).filter(read -> read.indexOf(0) < 0);
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
