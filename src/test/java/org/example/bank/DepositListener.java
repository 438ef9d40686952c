package org.example.bank;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import org.justonce.messaging.IdempotentReceiver;

/**
 * Books deposits from JMS, in the way that the manual shows. If the customer's name contains
 * "catches", the first delivery also catches the exception of a transactional bean.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "jms/deliveries"),
      @ActivationConfigProperty(
          propertyName = "destinationType",
          propertyValue = "jakarta.jms.Queue")
    })
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DepositListener implements MessageListener {
  private static final Set<String> CUSTOMERS_WITH_CAUGHT_FAILURE = ConcurrentHashMap.newKeySet();

  @Inject private IdempotentReceiver receiver;
  @Inject private Accounts accounts;
  @Inject private DepositResource deposits;

  @Override
  public void onMessage(Message message) {
    receiver.receive("deposits", message, delivery -> deposit(delivery.body()));
    deposits.signalMessageProcessed();
  }

  private void deposit(String customer) {
    accounts.book(customer, "deposit");
    if (customer.contains("catches") && CUSTOMERS_WITH_CAUGHT_FAILURE.add(customer)) {
      try {
        accounts.fail();
      } catch (IllegalStateException e) {
        Logger.getLogger("bank").info("Sent no mail: " + e.getMessage());
      }
    }
  }
}
