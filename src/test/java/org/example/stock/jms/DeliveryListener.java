package org.example.stock.jms;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Passes each JMS message to {@link Mail} for processing, in a container-managed transaction. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "jms/deliveries"),
      @ActivationConfigProperty(
          propertyName = "destinationType",
          propertyValue = "jakarta.jms.Queue")
    })
public class DeliveryListener implements MessageListener {

  @Inject private Mail mail;

  @Override
  public void onMessage(Message message) {
    mail.process(message);
  }
}
