package org.example.notes.mail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Collections;
import java.util.Enumeration;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.idempotency.Idempotent;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Inbox;

/** Stores a note and sends it by JMS, in one transaction. */
@Path("post")
@RequestScoped
public class PostResource {

  private static final String QUEUE = "justonce.orders";

  @PersistenceContext private EntityManager entityManager;
  @Inject private Inbox inbox;
  @Inject private IdempotentReceiver receiver;

  private static JMSContext connect() {
    try {
      return InitialContext.<ConnectionFactory>doLookup("jms/justonce").createContext();
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  @POST
  @Idempotent
  @Transactional
  public void send(String text) {
    insertNoteAndSend(text);
  }

  /** Writes nothing to the database. */
  @POST
  @Path("alarm")
  @Idempotent
  @Transactional
  public Response sendAndReject(String text) {
    sendMessage(text);
    return Response.status(403).build();
  }

  @POST
  @Path("inbox")
  public void sendOnce(String text) {
    inbox.once(new Delivery("post", text, text), () -> insertNoteAndSend(text), () -> {});
  }

  private void insertNoteAndSend(String text) {
    keep(text);
    sendMessage(text);
  }

  private static void sendMessage(String text) {
    try (JMSContext jms = connect()) {
      jms.createProducer()
          .setDisableMessageID(true)
          .setProperty("note", text)
          .send(jms.createQueue(QUEUE), jms.createObjectMessage(text));
    }
  }

  /** Inserts a note with this text. */
  private void keep(String text) {
    entityManager
        .createNativeQuery("INSERT INTO note (id, text) VALUES (gen_random_uuid(), ?)")
        .setParameter(1, text)
        .executeUpdate();
  }

  @GET
  @Path("{text}")
  public String countQueuedMessages(@PathParam("text") String text) throws JMSException {
    try (JMSContext jms = connect()) {
      Enumeration<?> messages =
          jms.createBrowser(jms.createQueue(QUEUE), "note = '" + text + "'").getEnumeration();
      return String.valueOf(Collections.list(messages).size());
    }
  }

  /**
   * Receives the next message with this text. The first receive call must fail, because an object
   * message without an id needs the custom id and body readers of the second call.
   */
  @POST
  @Path("take")
  public void receive(String text) {
    Message message;
    try (JMSContext jms = connect()) {
      message = jms.createConsumer(jms.createQueue(QUEUE), "note = '" + text + "'").receive(10_000);
    }
    try {
      receiver.receive("taker", message, delivery -> keep("misread"));
    } catch (DeliveryFailedException e) {
      receiver.receive(
          "taker",
          message,
          received -> received.getStringProperty("note"),
          received -> received.getBody(String.class),
          delivery -> keep("took " + delivery.body()));
    }
  }
}
