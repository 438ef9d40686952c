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

/**
 * A user of a broker with Spring's JmsTemplate, Qpid's AMQP client or the STOMP client of Vert.x.
 */
record OtherClients(BrokerProcess broker, String user) {
  private static final int PATIENCE_SECONDS = 60;

  static ConnectionFactory loggedIn(ConnectionFactory client, String user) {
    UserCredentialsConnectionFactoryAdapter factory = new UserCredentialsConnectionFactoryAdapter();
    factory.setTargetConnectionFactory(client);
    factory.setUsername(user);
    factory.setPassword(ServerSetup.BROKER_PASSWORD);
    return factory;
  }

  <T> T spring(Function<JmsTemplate, T> work) {
    try (ActiveMQConnectionFactory factory =
        new ActiveMQConnectionFactory(broker.url(), user, ServerSetup.BROKER_PASSWORD)) {
      JmsTemplate template = new JmsTemplate(factory);
      template.setReceiveTimeout(PATIENCE_SECONDS * 1000L);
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

  /** Returns the reply, which comes on a dynamic address. */
  Message<String> askByAmqp(String address, Message<?> request) throws ClientException {
    try (Client client = Client.create();
        Connection connection = connect(client)) {
      Receiver replies = connection.openDynamicReceiver();
      connection.openSender(address).send(request.replyTo(replies.address())).awaitAccepted();
      return replies.receive(PATIENCE_SECONDS, TimeUnit.SECONDS).message();
    }
  }

  /** Returns the next frame of the queue {@code replies}. */
  Frame askByStomp(String address, Map<String, String> headers, String body, String replies) {
    Vertx vertx = Vertx.vertx();
    try {
      StompClientConnection connection =
          result(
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
      result(connection.subscribe(replies, reply::complete));
      connection.send(address, new HashMap<>(headers), Buffer.buffer(body));
      return reply.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    } finally {
      result(vertx.close());
    }
  }

  private static <T> T result(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
