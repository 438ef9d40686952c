package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.example.bank.Rejections.OverdrawnException;
import org.example.bank.Rejections.WrongPinException;

/** Reads and changes accounts, each time in a transaction. */
@ApplicationScoped
@Transactional
public class Accounts {
  @PersistenceContext private EntityManager entityManager;

  public Account find(String id) {
    return entityManager.find(Account.class, id);
  }

  /** Merges the account, and returns the balance that was stored before. */
  public int save(Account account) {
    int balanceBefore = find(account.getId()).getBalance();
    entityManager.merge(account);
    return balanceBefore;
  }

  /** Adds to the balance without a merge, so the change is saved only for a managed entity. */
  public void add(Account account, int amount) {
    account.add(amount);
  }

  public void addById(String id, int amount) {
    find(id).add(amount);
  }

  public void label(String id, String label) {
    find(id).setLabel(label);
  }

  public void book(String customer, String text) {
    entityManager.persist(new Booking(customer, text));
  }

  public void fail() {
    throw new IllegalStateException("The mail server is down");
  }

  @Transactional(dontRollbackOn = WrongPinException.class)
  public void recordWrongPin(String customer, int httpStatus) {
    book(customer, "wrong PIN");
    throw new WrongPinException(httpStatus);
  }

  @Transactional(dontRollbackOn = WrongPinException.class)
  public void chargeWrongPinByQuery(String id) {
    entityManager
        .createQuery("UPDATE Account a SET a.balance = a.balance - 1 WHERE a.id = :id")
        .setParameter("id", id)
        .executeUpdate();
    throw new WrongPinException(403);
  }

  @Transactional(dontRollbackOn = WrongPinException.class)
  public void rejectWithoutWriting(String id) {
    find(id);
    throw new WrongPinException(429);
  }

  @Transactional(dontRollbackOn = OverdrawnException.class)
  public void chargeOverdraft(String id) throws OverdrawnException {
    addById(id, -1);
    throw new OverdrawnException();
  }
}
