package org.justonce.messaging.incoming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jmqi.MQMD;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.Charset;
import org.apache.activemq.artemis.core.client.impl.ClientMessageImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQBytesMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.text.StrictJson;

/** Tests the decoding of bytes messages in the charsets that senders declare. */
class MessageTextTest {
  private static final String TEXT = "{\"reference\":\"Müller é\"}";

  private static Message bytesMessage(String text, String charset, String property, String value)
      throws JMSException {
    ClientMessageImpl core =
        new ClientMessageImpl(
            org.apache.activemq.artemis.api.core.Message.BYTES_TYPE, true, 0, 0, (byte) 4, 1024);
    BytesMessage message = new ActiveMQBytesMessage(core, null) {};
    message.clearBody();
    message.clearProperties();
    message.writeBytes(text.getBytes(Charset.forName(charset)));
    if (property != null) {
      core.putStringProperty(property, value);
    }
    message.reset();
    return message;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      UTF-8        |                      |
      ISO-8859-1   | charset              | ISO-8859-1
      UTF-16LE     | charset              | utf-16le
      IBM500       | CamelCharsetName     | Cp500
      windows-1252 | contentType          | application/json; charset="windows-1252"
      UTF-16       | Content_HYPHEN_Type  | application/json;charset=UTF-16
      ISO-8859-15  | _AMQ_CONTENT_TYPE    | text/plain; Charset=iso-8859-15; x=y
      ISO-8859-1   | JMS_AMQP_ContentType | application/json;charset=ISO-8859-1
      ISO-8859-1   | MM_MESSAGE_ENCODING  | latin1
      IBM037       | JMS_IBM_Character_Set | 37
      UTF-8        | charset              | ISO-8859-1
      ISO-8859-1   | content-type         | application/json ; charset = latin1
      UTF-16LE     | contentEncoding      | UTF-16LE
      UTF-16LE     | JMS_IBM_Character_Set | 1202
      UTF-8        | contentEncoding      | identity
      """)
  void bytesAreReadAsTheyAreDeclaredUnlessTheyAreClearlyUtf8(
      String charset, String property, String value) throws JMSException {
    assertThat(MessageText.read(bytesMessage(TEXT, charset, property, value))).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aByteOrderMarkOverridesTheDeclaredCharset(String charset) throws Exception {
    String read = MessageText.read(bytesMessage("\ufeff" + TEXT, charset, "charset", "ISO-8859-1"));
    assertThat(StrictJson.object(read).toString()).isEqualTo(TEXT);
  }

  /** The inbox stores the hash of this text, so a redelivery must yield it again. */
  @ParameterizedTest
  @CsvSource({"UTF-8,true", "UTF-16LE,false", "UTF-16BE,false", "UTF-32LE,false"})
  void onlyUtf8KeepsItsByteOrderMark(String charset, boolean keepsMark) throws JMSException {
    assertThat(MessageText.read(bytesMessage("\ufeff" + TEXT, charset, null, null)))
        .isEqualTo(keepsMark ? "\ufeff" + TEXT : TEXT);
  }

  @ParameterizedTest
  @CsvSource({
    "ISO-8859-1,,,not UTF-8. Declare their encoding",
    "UTF-16LE,,,not UTF-8. Declare their encoding",
    "ISO-8859-1,charset,no-such-charset,not UTF-8. Declare their encoding",
    "ISO-8859-1,JMS_IBM_Encoding,273,not UTF-8. Declare their encoding",
    "ISO-8859-1,accept,text/plain;charset=ISO-8859-1,not UTF-8. Declare their encoding",
    "ISO-8859-1,charset,UTF-8,not valid UTF-8",
    "ISO-8859-1,charset,US-ASCII,not valid US-ASCII"
  })
  void bytesWithAMissingOrWrongCharsetAreRejected(
      String charset, String property, String value, String reason) {
    assertThatThrownBy(() -> MessageText.read(bytesMessage(TEXT, charset, property, value)))
        .isInstanceOf(UnusableMessageException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "37,IBM037",
    "500,IBM500",
    "819,ISO-8859-1",
    "819,UTF-8",
    "1200,UTF-16BE",
    "1208,UTF-8",
    "1252,windows-1252"
  })
  void theCcsidOfIbmMqDeclaresTheCharset(int ccsid, String charset) throws Exception {
    MQMD descriptor = IbmMq.descriptor("1");
    descriptor.setFormat(CMQC.MQFMT_NONE);
    descriptor.setCodedCharSetId(ccsid);
    Message message = IbmMq.receive(descriptor, TEXT.getBytes(Charset.forName(charset)));
    assertThat(message).isInstanceOf(BytesMessage.class);
    assertThat(MessageText.read(message)).isEqualTo(TEXT);
  }
}
