package org.example.tickets.failing;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;

/** Sells tickets in a transaction that it begins and ends itself. */
@Stateless
@TransactionManagement(TransactionManagementType.BEAN)
public class BeanManagedTill {

  @Resource private UserTransaction transaction;

  @PersistenceContext(unitName = "tickets")
  private EntityManager entityManager;

  public void sell(String holder)
      throws NotSupportedException,
          SystemException,
          RollbackException,
          HeuristicMixedException,
          HeuristicRollbackException {
    transaction.begin();
    Tills.sell(entityManager, holder);
    transaction.commit();
  }
}
