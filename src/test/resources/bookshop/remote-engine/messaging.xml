<?xml version="1.0" encoding="UTF-8"?>
<!-- Open Liberty's own messaging, in another server -->
<server>
  <featureManager>
    <feature>messagingClient-3.0</feature>
  </featureManager>

  <variable name="engine" value="127.0.0.1:${justonce.broker.port}:BootstrapBasicMessaging"/>
  <jmsQueueConnectionFactory jndiName="jms/bookshop">
    <properties.wasJms remoteServerAddress="${engine}"/>
  </jmsQueueConnectionFactory>
  <!-- the outbox ignores this delivery mode -->
  <jmsQueue id="shipments" jndiName="jms/shipments"><properties.wasJms queueName="bookshop.shipments" deliveryMode="NonPersistent"/></jmsQueue>
  <jmsActivationSpec id="bookshop/ShipmentListener">
    <properties.wasJms remoteServerAddress="${engine}" destinationRef="shipments" maxConcurrency="1" retryInterval="1s"/>
  </jmsActivationSpec>
</server>
