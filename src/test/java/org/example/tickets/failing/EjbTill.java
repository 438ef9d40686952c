package org.example.tickets.failing;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** An EJB that sells each ticket in a new container-managed transaction. */
@Stateless
public class EjbTill {

  @PersistenceContext(unitName = "tickets")
  private EntityManager entityManager;

  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void sell(String holder) {
    Tills.sell(entityManager, holder);
  }
}
