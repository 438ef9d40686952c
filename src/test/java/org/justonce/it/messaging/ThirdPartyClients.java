package org.justonce.it.messaging;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.stomp.Frame;
import io.vertx.ext.stomp.StompClient;
import io.vertx.ext.stomp.StompClientConnection;
import io.vertx.ext.stomp.StompClientOptions;
import jakarta.jms.ConnectionFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.protonj2.client.Client;
import org.apache.qpid.protonj2.client.Connection;
import org.apache.qpid.protonj2.client.ConnectionOptions;
import org.apache.qpid.protonj2.client.Message;
import org.apache.qpid.protonj2.client.Receiver;
import org.apache.qpid.protonj2.client.exceptions.ClientException;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.ServerSetup;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.core.JmsTemplate;

/** Sends messages as one broker user through Spring JMS, Qpid (AMQP) or Vert.x (STOMP). */
record ThirdPartyClients(BrokerProcess broker, String user) {
  private static final int TIMEOUT_SECONDS = 60;

  static ConnectionFactory withCredentials(ConnectionFactory client, String user) {
    UserCredentialsConnectionFactoryAdapter factory = new UserCredentialsConnectionFactoryAdapter();
    factory.setTargetConnectionFactory(client);
    factory.setUsername(user);
    factory.setPassword(ServerSetup.BROKER_PASSWORD);
    return factory;
  }

  <T> T withJmsTemplate(Function<JmsTemplate, T> work) {
    try (ActiveMQConnectionFactory factory =
        new ActiveMQConnectionFactory(broker.url(), user, ServerSetup.BROKER_PASSWORD)) {
      JmsTemplate template = new JmsTemplate(factory);
      template.setReceiveTimeout(TIMEOUT_SECONDS * 1000L);
      return work.apply(template);
    }
  }

  private Connection connect(Client client) throws ClientException {
    return client.connect(
        "127.0.0.1",
        broker.port(),
        new ConnectionOptions().user(user).password(ServerSetup.BROKER_PASSWORD));
  }

  void sendByAmqp(String address, Message<?> message) throws ClientException {
    try (Client client = Client.create();
        Connection connection = connect(client)) {
      connection.openSender(address).send(message.durable(true)).awaitAccepted();
    }
  }

  /** Sends a request with a dynamic reply address, and returns the reply. */
  Message<String> requestByAmqp(String address, Message<?> request) throws ClientException {
    try (Client client = Client.create();
        Connection connection = connect(client)) {
      Receiver replies = connection.openDynamicReceiver();
      connection.openSender(address).send(request.replyTo(replies.address())).awaitAccepted();
      return replies.receive(TIMEOUT_SECONDS, TimeUnit.SECONDS).message();
    }
  }

  /** Sends a request, and returns the next frame from the reply queue. */
  Frame requestByStomp(String address, Map<String, String> headers, String body, String replies) {
    Vertx vertx = Vertx.vertx();
    try {
      StompClientConnection connection =
          awaitResult(
              StompClient.create(
                      vertx,
                      new StompClientOptions()
                          .setHost("127.0.0.1")
                          .setPort(broker.port())
                          .setLogin(user)
                          .setPasscode(ServerSetup.BROKER_PASSWORD))
                  .connect());
      CompletableFuture<Frame> reply = new CompletableFuture<>();
      connection.errorHandler(error -> reply.completeExceptionally(new AssertionError(error)));
      awaitResult(connection.subscribe(replies, reply::complete));
      connection.send(address, new HashMap<>(headers), Buffer.buffer(body));
      return reply.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    } finally {
      awaitResult(vertx.close());
    }
  }

  private static <T> T awaitResult(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
