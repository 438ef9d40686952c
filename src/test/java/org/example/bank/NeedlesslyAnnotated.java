package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.justonce.idempotency.Idempotent;

/** A CDI service with a needless {@code @Idempotent}, which belongs on REST resources only. */
@ApplicationScoped
public class NeedlesslyAnnotated {
  @Inject private Accounts accounts;

  @Idempotent
  public void open(String customer) {
    accounts.book(customer, "opened");
  }
}
