<?xml version="1.0" encoding="UTF-8"?>
<!-- Open Liberty's own messaging in place of Artemis: copy it beside server.xml, with justonce.broker.kind=liberty -->
<server>
  <featureManager>
    <feature>messagingServer-3.0</feature>
    <feature>messagingClient-3.0</feature>
  </featureManager>

  <variable name="justonce.data.dir" defaultValue="${server.output.dir}/data"/>
  <variable name="justonce.messages.sessions" defaultValue="5"/>

  <messagingEngine id="justonce">
    <fileStore path="${justonce.data.dir}/messaging"/>
    <queue id="justonce.payment-results" exceptionDestination="DLQ" failedDeliveryPolicy="SEND_TO_EXCEPTION_DESTINATION"
           maxRedeliveryCount="10"/>
    <queue id="justonce.orders" exceptionDestination="DLQ" failedDeliveryPolicy="SEND_TO_EXCEPTION_DESTINATION" maxRedeliveryCount="10"/>
    <queue id="justonce.stock-movements" exceptionDestination="DLQ" failedDeliveryPolicy="SEND_TO_EXCEPTION_DESTINATION"
           maxRedeliveryCount="10"/>
    <queue id="DLQ"/>
    <!-- one for each sender that wants its replies on a fixed queue -->
    <queue id="answers.partner" failedDeliveryPolicy="KEEP_TRYING"/>
    <!-- an event waits for a subscriber that fails, however long -->
    <topicSpace id="Default.Topic.Space" failedDeliveryPolicy="KEEP_TRYING"/>
  </messagingEngine>
  <!-- No listener for clients outside this server. For senders on other Liberty servers, enable it together with
       messagingSecurity-3.0; that is not tested -->
  <wasJmsEndpoint id="InboundJmsCommsEndpoint" enabled="false"/>

  <jmsQueue id="paymentResults" jndiName="jms/payment-results">
    <properties.wasJms queueName="justonce.payment-results"/>
  </jmsQueue>
  <jmsActivationSpec id="justonce/PaymentResultsListener">
    <properties.wasJms destinationRef="paymentResults" maxConcurrency="${justonce.messages.sessions}"/>
  </jmsActivationSpec>

  <jmsQueue id="orders" jndiName="jms/orders">
    <properties.wasJms queueName="justonce.orders"/>
  </jmsQueue>
  <jmsActivationSpec id="justonce/OrdersListener">
    <properties.wasJms destinationRef="orders" maxConcurrency="${justonce.messages.sessions}"/>
  </jmsActivationSpec>
  <jmsQueue id="stockMovements" jndiName="jms/stock-movements">
    <properties.wasJms queueName="justonce.stock-movements"/>
  </jmsQueue>
  <jmsActivationSpec id="justonce/StockMovementsListener">
    <properties.wasJms destinationRef="stockMovements" maxConcurrency="${justonce.messages.sessions}"/>
  </jmsActivationSpec>

  <jmsConnectionFactory jndiName="jms/justonce">
    <connectionManager maxPoolSize="16" connectionTimeout="5s"/>
    <properties.wasJms persistentMapping="AssuredPersistent"/>
  </jmsConnectionFactory>
</server>
