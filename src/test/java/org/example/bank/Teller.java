package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import org.example.bank.Rejections.OverdrawnException;
import org.example.bank.Rejections.WrongPinException;
import org.justonce.messaging.Outbox;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** The business logic behind the bank's REST operations. It starts no transaction itself. */
@ApplicationScoped
public class Teller {

  /** A test scenario. It changes entities directly, or through the CDI bean {@link Accounts}. */
  public enum Action {
    BOOK, // Inserts a booking through Accounts.
    TRANSFER, // Moves money between two accounts that Accounts returned.
    BEAN_PERSIST_COUNT, // Calls Accounts, inserts a booking directly, and counts the bookings.
    DEBIT, // Debits an account directly.
    DEBIT_THEN_BOOK, // Debits directly, then inserts a booking through Accounts.
    DEBIT_THEN_BEAN_LABELS, // Debits directly, then sets the account's label through Accounts.
    DEBIT_THEN_BEAN_CREDITS, // Debits directly, then credits the account through Accounts.
    DEBIT_THEN_SAVE, // Debits directly, then merges the account through Accounts.
    DEBIT_THEN_REJECT, // Debits directly, calls Accounts, and responds with 402.
    DEBIT_RETURNED_THEN_BOOK, // Debits an account that Accounts returned, and inserts a booking.
    DEBIT_RETURNED_THEN_APPEND, // Debits an account from Accounts, and appends an outbox event.
    DEBIT_TWO_COPIES_THEN_APPEND, // Loads and debits an account twice, and appends an event.
    BOOK_THEN_APPEND, // Inserts a booking, and appends an outbox event.
    LINK_RETURNED, // Sets the partner of an account that Accounts returned.
    LINK_THEN_BOOK, // Sets an account's partner directly, then inserts a booking.
    READ_LINKS_THEN_APPEND, // Reads lazy associations, and appends an outbox event.
    WRONG_PIN, // Books a wrong PIN, and throws a 422 that causes no rollback.
    WRONG_PIN_403, // Books a wrong PIN, and throws a 403 that causes no rollback.
    WRONG_PIN_BY_QUERY, // Charges a fee by a JPQL update, and throws a 403 without a rollback.
    WRONG_PIN_BY_EJB, // Books a wrong PIN in an EJB, which throws a 422 without a rollback.
    REJECT_WITHOUT_WRITING, // Only reads, and throws a 429.
    DECLARED_CHECKED, // Charges a fee, and throws a checked exception listed in dontRollbackOn.
    UNDECLARED_CHECKED, // Inserts a booking, and throws a checked exception that is not listed.
    FAIL, // Inserts a booking, and throws a retryable "busy" problem.
    MASK_RETURNED, // Hides the label of an account that Accounts returned, for the response.
    DEBIT_THEN_DECLINE, // Debits directly; then an EJB throws a bare application exception, a 409.
    DEBIT_BY_BEAN_THEN_DECLINE, // Debits through Accounts before that exception.
    CATCH_WRONG_PIN, // Books a wrong PIN, catches its exception, and responds with 403.
    BOOK_SILENTLY, // Inserts a booking, and responds with 204.
    BOOK_THEN_FORBID // Inserts a booking, and responds with 403 without a body.
  }

  @PersistenceContext private EntityManager entityManager;
  @Inject private Accounts accounts;
  @Inject private Cards cards;
  @Inject private Outbox outbox;

  /** Runs the action on the customer's accounts. Both start at 100; "a" is the partner of "b". */
  public Response perform(Action action, String customer) throws OverdrawnException {
    String accountIdA = customer + "-a";
    String accountIdB = customer + "-b";
    String responseBody = "done";
    switch (action) {
      case BOOK -> accounts.book(customer, "entry");
      case TRANSFER -> {
        Account from = accounts.find(accountIdA);
        Account to = accounts.find(accountIdB);
        from.add(-30);
        accounts.save(from);
        accounts.add(to, 30);
        responseBody = from.getBalance() + "/" + to.getBalance();
      }
      case BEAN_PERSIST_COUNT -> {
        accounts.find(accountIdA);
        entityManager.persist(new Booking(customer, "entry"));
        responseBody = "count " + countBookings(customer);
      }
      case DEBIT -> find(accountIdA).add(-30);
      case DEBIT_THEN_BOOK -> {
        find(accountIdA).add(-30);
        accounts.book(customer, "entry");
      }
      case DEBIT_THEN_BEAN_LABELS -> {
        find(accountIdA).add(-30);
        accounts.label(accountIdA, "checked");
      }
      case DEBIT_THEN_BEAN_CREDITS -> {
        find(accountIdA).add(-30);
        accounts.addById(accountIdA, 5);
      }
      case DEBIT_THEN_SAVE -> {
        Account account = find(accountIdA);
        account.add(-30);
        responseBody = "was " + accounts.save(account);
      }
      case DEBIT_THEN_REJECT -> {
        find(accountIdA).add(-30);
        accounts.find(accountIdB);
        return Response.status(402).build();
      }
      case DEBIT_RETURNED_THEN_BOOK -> {
        accounts.find(accountIdA).add(-30);
        accounts.book(customer, "entry");
      }
      case DEBIT_RETURNED_THEN_APPEND -> {
        accounts.find(accountIdA).add(-30);
        appendOutboxEvent(customer);
      }
      case DEBIT_TWO_COPIES_THEN_APPEND -> {
        accounts.find(accountIdA).add(-30);
        accounts.find(accountIdA).add(-30);
        appendOutboxEvent(customer);
      }
      case BOOK_THEN_APPEND -> {
        accounts.book(customer, "entry");
        appendOutboxEvent(customer);
      }
      case LINK_RETURNED -> accounts.find(accountIdA).setPartner(accounts.find(accountIdB));
      case LINK_THEN_BOOK -> {
        find(accountIdA).setPartner(find(accountIdB));
        accounts.book(customer, "entry");
      }
      case READ_LINKS_THEN_APPEND -> {
        responseBody =
            "followers "
                + find(accountIdA).getFollowers().size()
                + ", partner "
                + accounts.find(accountIdB).getPartner().getId().equals(accountIdA);
        appendOutboxEvent(customer);
      }
      case WRONG_PIN -> accounts.recordWrongPin(customer, 422);
      case WRONG_PIN_403 -> accounts.recordWrongPin(customer, 403);
      case WRONG_PIN_BY_QUERY -> accounts.chargeWrongPinByQuery(accountIdA);
      case WRONG_PIN_BY_EJB -> cards.recordWrongPin(customer);
      case REJECT_WITHOUT_WRITING -> accounts.rejectWithoutWriting(accountIdA);
      case DECLARED_CHECKED -> accounts.chargeOverdraft(accountIdA);
      case UNDECLARED_CHECKED -> {
        accounts.book(customer, "entry");
        throw new OverdrawnException();
      }
      case FAIL -> {
        accounts.book(customer, "entry");
        throw new ProblemException(CommonProblem.BUSY, "Try again.");
      }
      case MASK_RETURNED -> accounts.find(accountIdA).setLabel("***");
      case DEBIT_THEN_DECLINE -> {
        find(accountIdA).add(-30);
        cards.decline();
      }
      case DEBIT_BY_BEAN_THEN_DECLINE -> {
        accounts.addById(accountIdA, -30);
        cards.decline();
      }
      case CATCH_WRONG_PIN -> {
        try {
          accounts.recordWrongPin(customer, 422);
        } catch (WrongPinException e) {
          return Response.status(403).build();
        }
      }
      case BOOK_SILENTLY -> {
        accounts.book(customer, "entry");
        return Response.noContent().build();
      }
      case BOOK_THEN_FORBID -> {
        accounts.book(customer, "entry");
        return Response.status(403).build();
      }
    }
    return Response.ok(responseBody, "text/plain").build();
  }

  private Account find(String id) {
    return entityManager.find(Account.class, id);
  }

  private long countBookings(String customer) {
    return entityManager
        .createQuery("SELECT COUNT(b) FROM Booking b WHERE b.customer = :customer", Long.class)
        .setParameter("customer", customer)
        .getSingleResult();
  }

  private void appendOutboxEvent(String customer) {
    outbox.append(customer, 1, "booked", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
  }
}
