<?xml version="1.0" encoding="UTF-8"?>
<!-- IBM MQ in place of Artemis: copy it beside server.xml, with justonce.broker.kind=mq. It was never run with a queue manager -->
<server>
  <variable name="justonce.broker.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.broker.port" defaultValue="1414"/>
  <variable name="mq.manager" defaultValue="QM1"/>
  <variable name="mq.channel" defaultValue="JUSTONCE.SVRCONN"/>
  <variable name="justonce.messages.sessions" defaultValue="5"/>

  <!-- MQ allows no hyphens in the name of a queue -->
  <variable name="justonce.messages.payment-results-queue" defaultValue="justonce.payment_results"/>
  <variable name="justonce.messages.orders-queue" defaultValue="justonce.orders"/>
  <variable name="justonce.messages.stock-movements-queue" defaultValue="justonce.stock_movements"/>
  <variable name="justonce.messages.dead-letter-queue" defaultValue="DLQ.{queue}"/>

  <!-- by default the adapter gives up a lost connection after five attempts -->
  <resourceAdapter id="mq" location="${server.config.dir}/wmq.jakarta.jmsra.rar">
    <properties.mq reconnectionRetryCount="2147483647" reconnectionRetryInterval="1000"
                   startupRetryCount="2147483647" startupRetryInterval="1000"/>
  </resourceAdapter>
  <authData id="mq-login" user="${justonce.broker.user}" password="${justonce.broker.password}"/>

  <jmsConnectionFactory jndiName="jms/justonce" containerAuthDataRef="mq-login">
    <connectionManager maxPoolSize="16" connectionTimeout="5s"/>
    <properties.mq transportType="CLIENT" hostName="${justonce.broker.host}" port="${justonce.broker.port}"
                   queueManager="${mq.manager}" channel="${mq.channel}"/>
  </jmsConnectionFactory>

  <!-- Open Liberty also looks for a jmsQueue with the name in "destination". Ignore its warning CWWKG0033W -->
  <jmsActivationSpec id="justonce/PaymentResultsListener" authDataRef="mq-login">
    <properties.mq destination="${justonce.messages.payment-results-queue}" destinationType="jakarta.jms.Queue"
                   maxPoolDepth="${justonce.messages.sessions}"
                   transportType="CLIENT" hostName="${justonce.broker.host}" port="${justonce.broker.port}"
                   queueManager="${mq.manager}" channel="${mq.channel}"/>
  </jmsActivationSpec>

  <jmsActivationSpec id="justonce/OrdersListener" authDataRef="mq-login">
    <properties.mq destination="${justonce.messages.orders-queue}" destinationType="jakarta.jms.Queue"
                   maxPoolDepth="${justonce.messages.sessions}"
                   transportType="CLIENT" hostName="${justonce.broker.host}" port="${justonce.broker.port}"
                   queueManager="${mq.manager}" channel="${mq.channel}"/>
  </jmsActivationSpec>

  <jmsActivationSpec id="justonce/StockMovementsListener" authDataRef="mq-login">
    <properties.mq destination="${justonce.messages.stock-movements-queue}" destinationType="jakarta.jms.Queue"
                   maxPoolDepth="${justonce.messages.sessions}"
                   transportType="CLIENT" hostName="${justonce.broker.host}" port="${justonce.broker.port}"
                   queueManager="${mq.manager}" channel="${mq.channel}"/>
  </jmsActivationSpec>
</server>
