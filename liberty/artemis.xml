<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.messages.sessions" defaultValue="5"/>
  <variable name="justonce.messages.window.bytes" defaultValue="0"/>
  <variable name="justonce.messages.prefix" defaultValue=""/>
  <variable name="justonce.messages.payment-results-queue" defaultValue="justonce.payment-results"/>
  <variable name="justonce.messages.orders-queue" defaultValue="justonce.orders"/>
  <variable name="justonce.messages.stock-movements-queue" defaultValue="justonce.stock-movements"/>

  <!-- the broker's client and server classes: the application starts the embedded broker, the adapter below reaches either -->
  <library id="global">
    <fileset dir="${server.config.dir}/lib/broker" includes="*.jar"/>
  </library>

  <!-- no window: a consumer has one message at a time. What the broker hands to it in advance would be delayed with a message that fails,
       and count as delivered when the server is killed -->
  <!-- callTimeout, in milliseconds, is also after what time the adapter interrupts a consumer that is busy when it stops -->
  <jmsActivationSpec id="justonce/PaymentResultsListener">
    <properties.artemis destinationLookup="${justonce.messages.prefix}${justonce.messages.payment-results-queue}" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>
  <jmsActivationSpec id="justonce/OrdersListener">
    <properties.artemis destinationLookup="${justonce.messages.prefix}${justonce.messages.orders-queue}" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>
  <jmsActivationSpec id="justonce/StockMovementsListener">
    <properties.artemis destinationLookup="${justonce.messages.prefix}${justonce.messages.stock-movements-queue}" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>

  <!-- for questions to the broker, and for what operators do to dead letters -->
  <jmsConnectionFactory jndiName="jms/justonce">
    <!-- a connection that has died unnoticed is not kept for ever -->
    <connectionManager maxPoolSize="16" connectionTimeout="5s" agedTimeout="1m"/>
    <properties.artemis/>
  </jmsConnectionFactory>

  <!-- for events and replies. Only with a confirmation window does the client hear that a plugin of the broker has rejected a message -->
  <variable name="justonce.outbox.transacted-factory" defaultValue="jms/justonce-transacted"/>
  <jmsConnectionFactory jndiName="jms/justonce-transacted">
    <connectionManager maxPoolSize="8" connectionTimeout="5s" agedTimeout="1m" enableSharingForDirectLookups="false"/>
    <properties.artemis AllowLocalTransactions="true" ConfirmationWindowSize="1048576"/>
  </jmsConnectionFactory>
</server>
