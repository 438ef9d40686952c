package org.example.bank;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.example.bank.Rejections.WrongPinException;

/** Checks PINs as an enterprise bean. */
@Stateless
public class Cards {
  @Inject private Accounts accounts;

  public void recordWrongPin(String customer) {
    accounts.book(customer, "wrong PIN");
    throw new WrongPinException(422);
  }
}
