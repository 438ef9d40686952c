<?xml version="1.0" encoding="UTF-8"?>
<!-- ActiveMQ Classic 6 in place of Artemis: copy it beside server.xml, with justonce.broker.kind=activemq.
     Classic's client stores a correlation id of bytes as a UTF-8 string, so senders must not use other bytes -->
<server>
  <!-- the folder into which activemq-rar was unpacked -->
  <variable name="activemq.rar" defaultValue="${server.config.dir}/activemq-rar"/>
  <variable name="justonce.broker.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.broker.port" defaultValue="61616"/>
  <variable name="activemq.url"
            defaultValue="tcp://${justonce.broker.host}:${justonce.broker.port}?connectionTimeout=2000&amp;jms.sendTimeout=10000&amp;jms.watchTopicAdvisories=false"/>
  <variable name="justonce.messages.dead-letter-queue" defaultValue="DLQ.{queue}"/>

  <!-- for events, answers and dead letters. With a limit of redeliveries, a dead letter would vanish when sending it again has failed too often -->
  <resourceAdapter id="activemq" location="${activemq.rar}">
    <classloader delegation="parentLast"/>
    <properties.activemq ServerUrl="${activemq.url}" maximumRedeliveries="-1"
                         UserName="${justonce.broker.user}" Password="${justonce.broker.password}"/>
  </resourceAdapter>
  <jmsConnectionFactory jndiName="jms/justonce">
    <connectionManager maxPoolSize="16" connectionTimeout="5s" agedTimeout="1m"/>
    <properties.activemq maximumRedeliveries="-1"/>
  </jmsConnectionFactory>

  <!-- Add no activation specification: the adapter would acknowledge a message that has failed. The application fetches them itself -->
  <variable name="justonce.messages.pull-factory" defaultValue="jms/justonce-pull"/>
  <variable name="justonce.messages.sessions" defaultValue="5"/>
  <variable name="activemq.redelivery.delay.ms" defaultValue="1000"/>
  <library id="activemq-client">
    <fileset dir="${activemq.rar}" includes="activemq-client*.jar hawtbuf*.jar"/>
    <fileset dir="${server.config.dir}/lib/broker" includes="slf4j*.jar"/>
  </library>
  <jndiReferenceEntry jndiName="jms/justonce-pull">
    <factory className="org.apache.activemq.jndi.JNDIReferenceFactory" objectClassName="org.apache.activemq.ActiveMQConnectionFactory" libraryRef="activemq-client"/>
    <properties brokerURL="${activemq.url}" userName="${justonce.broker.user}" password="${justonce.broker.password}"
                prefetchPolicy.queuePrefetch="0" nonBlockingRedelivery="true" redeliveryPolicy.maximumRedeliveries="9"
                redeliveryPolicy.initialRedeliveryDelay="${activemq.redelivery.delay.ms}" redeliveryPolicy.useExponentialBackOff="true"
                redeliveryPolicy.backOffMultiplier="2" redeliveryPolicy.maximumRedeliveryDelay="30000"/>
  </jndiReferenceEntry>
</server>
