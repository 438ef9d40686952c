package org.justonce.messaging;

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

/** The text of a message, whichever way its sender has put it in. */
final class MessageText {
  /** Of a text of the permitted length, in UTF-8. */
  private static final long MOST_BYTES = 4L << 20;

  private static final String NO_TEXT = "The message is not a text message.";
  private static final String BYTE_ORDER_MARK = "\ufeff";

  /** The mark of UTF-32LE begins with that of UTF-16LE. */
  private static final List<Charset> WITH_A_MARK =
      Stream.of("UTF-8", "UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE")
          .map(Charset::forName)
          .toList();

  private MessageText() {}

  /** Empty for a message that has none. */
  static Optional<String> of(Message message) throws JMSException {
    try {
      return Optional.of(read(message));
    } catch (UnusableMessageException e) {
      return Optional.empty();
    }
  }

  /** Throws an {@link UnusableMessageException} that says why there is none. */
  static String read(Message message) throws JMSException {
    if (message instanceof BytesMessage bytes && bytes.getBodyLength() > 0) {
      return decoded(bytes);
    }
    String text = message instanceof TextMessage given ? given.getText() : null;
    if (text == null) {
      throw new UnusableMessageException(NO_TEXT);
    }
    return text;
  }

  private static String decoded(BytesMessage message) throws JMSException {
    if (message.getBodyLength() > MOST_BYTES) {
      throw new UnusableMessageException("The message has more than " + MOST_BYTES + " bytes.");
    }
    byte[] bytes = new byte[(int) message.getBodyLength()];
    message.reset();
    message.readBytes(bytes);
    message.reset();
    Optional<Charset> declared = marked(bytes);
    if (declared.isEmpty()) {
      declared = DeclaredCharset.of(message);
    }
    // providers stamp such a charset on whatever bytes they get, and its text is hardly ever valid
    // UTF-8 unless it is ASCII
    Optional<String> utf8 =
        declared.isEmpty() || isSingleByte(declared.get())
            ? decoded(bytes, StandardCharsets.UTF_8)
            : Optional.empty();
    if (utf8.isPresent()) {
      return utf8.get();
    }
    Charset charset =
        declared.orElseThrow(
            () ->
                new UnusableMessageException(
                    "The message is not a text message, and its bytes are not UTF-8. Declare their encoding in the property charset, by a name such as ISO-8859-1."));
    return decoded(bytes, charset)
        .orElseThrow(
            () ->
                new UnusableMessageException(
                    "The message is not a text message, and its bytes are not valid "
                        + charset
                        + ", which it declares."));
  }

  private static Optional<Charset> marked(byte[] bytes) {
    return WITH_A_MARK.stream()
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

  private static Optional<String> decoded(byte[] bytes, Charset charset) {
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      // the inbox has the hashes of UTF-8 texts with their marks
      boolean dropsMark =
          text.startsWith(BYTE_ORDER_MARK) && !charset.equals(StandardCharsets.UTF_8);
      return Optional.of(dropsMark ? text.substring(1) : text).filter(read -> read.indexOf(0) < 0);
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
