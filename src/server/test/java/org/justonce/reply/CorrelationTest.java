package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Message;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.messaging.incoming.IbmMq;

/** Tests which id of a request its reply carries. */
class CorrelationTest {

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          setting,      correlateBy,  JMSCorrelationID, messageId, JMSMessageID, reply
          JMSMessageID, ,             ,                 P-1,       ID:1,         ID:1
          JMSMessageID, ,             ,                 ,          ID:1,         ID:1
          JMSMessageID, ,             ,                 P-1,       ,             P-1
          JMSMessageID, ,             C-1,              P-1,       ID:1,         C-1
          JMSMessageID, messageId,    C-1,              P-1,       ID:1,         P-1
          JMSMessageID, JMSMessageID, C-1,              P-1,       ID:1,         ID:1
          messageId,    ,             ,                 P-1,       ID:1,         P-1
          messageId,    ,             ,                 ,          ID:1,         ID:1
          messageId,    ,             C-1,              P-1,       ID:1,         C-1
          messageId,    JMSMessageID, ,                 P-1,       ID:1,         ID:1
          """)
  void theRequestChoosesTheIdAndOtherwiseTheSetting(
      String setting,
      String correlateBy,
      String correlationId,
      String messageId,
      String jmsMessageId,
      String expected)
      throws Exception {
    Message request = IbmMq.receive(IbmMq.descriptor("order-17"), new byte[] {'{', '}'});
    request.clearProperties();
    request.setStringProperty("correlateBy", correlateBy);
    request.setJMSCorrelationID(correlationId);
    request.setStringProperty("messageId", messageId);
    request.setJMSMessageID(jmsMessageId);

    assertThat(Correlation.of(request, setting))
        .isEqualTo(new Correlation(expected, false, messageId == null ? jmsMessageId : messageId));
  }
}
