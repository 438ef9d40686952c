package org.example.bank;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.example.bank.Rejections.WrongPinException;

/** An EJB that records a wrong card PIN and then throws an application exception. */
@Stateless
public class Cards {
  @Inject private Accounts accounts;

  public void recordWrongPin(String customer) {
    accounts.book(customer, "wrong PIN");
    throw new WrongPinException(422);
  }
}
