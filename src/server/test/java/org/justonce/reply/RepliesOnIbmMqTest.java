package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jmqi.MQMD;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.log.CallContext;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.messaging.incoming.IbmMq;

/** Tests reply addresses and replies in the wire format of IBM MQ's client. */
class RepliesOnIbmMqTest {
  private static final Set<String> OWN_DESTINATIONS = Set.of("SHOP.ORDERS", "queue:///SHOP.DEAD");

  private final MQMD descriptor = IbmMq.descriptor("order-17");

  private ReplyAddress replyAddress() throws JMSException, ReflectiveOperationException {
    return ReplyAddress.of(
            IbmMq.receive(descriptor, new byte[] {'{', '}'}), OWN_DESTINATIONS, "JMSMessageID")
        .orElseThrow();
  }

  private static ReplyAddress acmeReplyAddress(String uri)
      throws JMSException, ReflectiveOperationException {
    Message request = IbmMq.receive(IbmMq.descriptor("order-17"), new byte[] {'{', '}'});
    request.clearProperties();
    request.setStringProperty("justonceSender", "acme");
    request.setJMSReplyTo(new MQQueue(uri));
    return ReplyAddress.of(request, OWN_DESTINATIONS, "JMSMessageID").orElseThrow();
  }

  private IbmMq.WireMessage sendReply(int status, String body)
      throws JMSException, ReflectiveOperationException {
    descriptor.setReplyToQ("PARTNER.REPLIES");
    descriptor.setReplyToQMgr("QM2");
    List<IbmMq.WireMessage> replies =
        IbmMq.send(
            List.of(replyAddress().message("1", status, body, CallContext.current().trace())));
    assertThat(replies).hasSize(1);
    return replies.get(0);
  }

  @ParameterizedTest
  @CsvSource({"justonce.orders,QM1", "SHOP.ORDERS,QM1", "SHOP.ORDERS,''", "SHOP.DEAD,QM.PROD"})
  void noReplyGoesToOurQueuesOnAnyQueueManager(String queue, String manager) {
    descriptor.setReplyToQ(queue);
    descriptor.setReplyToQMgr(manager);
    assertThatThrownBy(this::replyAddress).isInstanceOf(UnusableMessageException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "queue://QM1/justonce%2Eorders",
        "queue:///SHOP%2eORDERS?priority=1",
        "queue://QM1/answers.globex",
        "queue://QM1/answers%2Eglobex",
        "queue://QM1/SYSTEM.ADMIN.COMMAND.QUEUE"
      })
  void aReplyQueueThatIsNotTheSendersIsRejectedInAnySpelling(String uri) {
    assertThatThrownBy(() -> acmeReplyAddress(uri)).isInstanceOf(UnusableMessageException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "answers.acme, answers.acme",
    "queue://QM1/answers.acme, answers.acme",
    "queue://QM.PROD/answers.acme.orders?targetClient=1, answers.acme.orders",
    "queue://QM1/AMQ.5F3A1B2C20001234?persistence=1, AMQ.5F3A1B2C20001234",
    "queue:///answers.acme?XMSC_DESTINATION_NAME=SHOP.ORDERS&CCSID=819, answers.acme"
  })
  void theReplyGoesToTheQueueThatWasChecked(String uri, String queue) throws Exception {
    MQQueue requestedQueue = new MQQueue(uri);
    MQQueue actualQueue = new MQQueue(acmeReplyAddress(uri).destination());
    assertThat(actualQueue.getBaseQueueName()).isEqualTo(queue);
    assertThat(actualQueue.getBaseQueueManagerName())
        .isEqualTo(requestedQueue.getBaseQueueManagerName());
    assertThat(actualQueue.getCCSID()).isEqualTo(requestedQueue.getCCSID());
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 201, 409})
  void aSenderWithoutRfh2ReadsTheStatusInTheBody(int status) throws Exception {
    IbmMq.WireMessage reply = sendReply(status, "{\"status\":\"PAID\"}");
    assertThat(reply.descriptor().getFormat()).isEqualTo(CMQC.MQFMT_STRING);
    assertThat(reply.text()).isEqualTo("{\"httpStatus\":" + status + ",\"status\":\"PAID\"}");
    assertThat(reply.descriptor().getCorrelId()).isEqualTo(descriptor.getMsgId());
  }

  @Test
  void aSenderWithRfh2ReadsTheStatusInAProperty() throws Exception {
    IbmMq.WireMessage wire =
        IbmMq.send(
                List.of(
                    acmeReplyAddress("queue://QM1/answers.acme")
                        .message("1", 201, "{}", CallContext.current().trace())))
            .get(0);
    byte[] data = new byte[wire.data().remaining()];
    wire.data().get(data);
    Message reply = IbmMq.receive(wire.descriptor(), data);
    assertThat(reply.getIntProperty("status")).isEqualTo(201);
    assertThat(reply.getBody(String.class)).isEqualTo("{}");
  }

  @Test
  void theBackoutCountGivesTheDeliveryCount() throws Exception {
    descriptor.setBackoutCount(2);
    assertThat(IbmMq.receive(descriptor, new byte[] {'{', '}'}).getIntProperty("JMSXDeliveryCount"))
        .isEqualTo(3);
  }

  @Test
  void aCorrelationIdComesBackByteForByte() throws Exception {
    byte[] id = Arrays.copyOf(new byte[] {0, -1, -128, 7}, CMQC.MQ_CORREL_ID_LENGTH);
    descriptor.setCorrelId(id);
    assertThat(sendReply(201, "{}").descriptor().getCorrelId()).isEqualTo(id);
  }

  /** A temporary dynamic queue rejects persistent messages. */
  @Test
  void theReplyToANonPersistentRequestIsNotPersistent() throws Exception {
    descriptor.setReplyToQ("ESB.5F3A1B2C20001234");
    descriptor.setPersistence(CMQC.MQPER_NOT_PERSISTENT);
    assertThat(new MQQueue(replyAddress().destination()).getPersistence())
        .isEqualTo(DeliveryMode.NON_PERSISTENT);
    descriptor.setPersistence(CMQC.MQPER_PERSISTENT);
    assertThat(new MQQueue(replyAddress().destination()).getPersistence())
        .isNotEqualTo(DeliveryMode.NON_PERSISTENT);
  }
}
