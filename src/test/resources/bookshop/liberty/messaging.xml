<?xml version="1.0" encoding="UTF-8"?>
<!-- Open Liberty's own messaging, inside this server -->
<server>
  <featureManager>
    <feature>messagingClient-3.0</feature>
    <feature>messagingServer-3.0</feature>
  </featureManager>

  <wasJmsEndpoint enabled="false"/>
  <messagingEngine>
    <queue id="bookshop.shipments" maintainStrictOrder="true" maxRedeliveryCount="3" exceptionDestination="DLQ"/>
    <queue id="DLQ"/>
  </messagingEngine>

  <jmsConnectionFactory jndiName="jms/bookshop"><properties.wasJms persistentMapping="AssuredPersistent"/></jmsConnectionFactory>
  <jmsQueue id="shipments" jndiName="jms/shipments"><properties.wasJms queueName="bookshop.shipments"/></jmsQueue>
  <!-- one session, since this engine has no message groups -->
  <jmsActivationSpec id="bookshop/ShipmentListener"><properties.wasJms destinationRef="shipments" maxConcurrency="1"/></jmsActivationSpec>
</server>
