<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.messages.sessions" defaultValue="5"/>
  <variable name="justonce.messages.window.bytes" defaultValue="0"/>

  <!-- the broker's client and server classes: the application starts the embedded broker, the adapter below reaches either -->
  <library id="global">
    <fileset dir="${server.config.dir}/lib/broker" includes="*.jar"/>
  </library>

  <!-- no window: a consumer has one message at a time. What the broker hands to it in advance would be delayed with a message that fails,
       and count as delivered when the server is killed -->
  <!-- callTimeout, in milliseconds, is also after what time the adapter interrupts a consumer that is busy when it stops -->
  <jmsActivationSpec id="justonce/PaymentResultsListener">
    <properties.artemis destinationLookup="justonce.payment-results" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>
  <jmsActivationSpec id="justonce/OrdersListener">
    <properties.artemis destinationLookup="justonce.orders" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>
  <jmsActivationSpec id="justonce/StockMovementsListener">
    <properties.artemis destinationLookup="justonce.stock-movements" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="${justonce.messages.sessions}" setupAttempts="-1" setupInterval="1000"
                        consumerWindowSize="${justonce.messages.window.bytes}" callTimeout="10000"/>
  </jmsActivationSpec>

  <!-- for the relay of events, and for what operators do to dead letters -->
  <jmsConnectionFactory jndiName="jms/justonce">
    <!-- a connection that has died unnoticed is not kept for ever -->
    <connectionManager maxPoolSize="16" connectionTimeout="5s" agedTimeout="1m"/>
    <properties.artemis/>
  </jmsConnectionFactory>

  <!-- for events that are sent together. Never without the window: the client would confirm what the broker does not have -->
  <variable name="justonce.outbox.async-factory" defaultValue="jms/justonce-events"/>
  <jmsConnectionFactory jndiName="jms/justonce-events">
    <connectionManager maxPoolSize="2" connectionTimeout="5s" agedTimeout="1m" enableSharingForDirectLookups="false"/>
    <properties.artemis ConfirmationWindowSize="1048576"/>
  </jmsConnectionFactory>

  <!-- to wait for the broker's disk before an event is repeated -->
  <variable name="justonce.outbox.transacted-factory" defaultValue="jms/justonce-transacted"/>
  <jmsConnectionFactory jndiName="jms/justonce-transacted">
    <connectionManager maxPoolSize="2" connectionTimeout="5s" agedTimeout="1m" enableSharingForDirectLookups="false"/>
    <properties.artemis AllowLocalTransactions="true"/>
  </jmsConnectionFactory>
</server>
