package org.example.bank;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.example.bank.Rejections.DeclinedException;
import org.example.bank.Rejections.WrongPinException;

/** An EJB that checks a card, and rejects it with an application exception. */
@Stateless
public class Cards {
  @Inject private Accounts accounts;

  public void recordWrongPin(String customer) {
    accounts.book(customer, "wrong PIN");
    throw new WrongPinException(422);
  }

  public void decline() {
    throw new DeclinedException();
  }
}
