package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.justonce.idempotency.Idempotent;

/** A service that repeats the annotation of its resource. */
@ApplicationScoped
public class NeedlesslyAnnotated {
  @Inject private Accounts accounts;

  @Idempotent
  public void open(String customer) {
    accounts.book(customer, "opened");
  }
}
