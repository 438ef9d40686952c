<?xml version="1.0" encoding="UTF-8"?>
<!-- a stand-alone Artemis -->
<server>
  <featureManager>
    <feature>messaging-3.1</feature>
  </featureManager>

  <library id="global">
    <fileset dir="${server.config.dir}/lib/broker" includes="*.jar"/>
  </library>
  <resourceAdapter id="artemis" location="${server.config.dir}/artemis-rar">
    <classloader commonLibraryRef="global"/>
    <properties.artemis ConnectorClassName="org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory"
                        ConnectionParameters="host=127.0.0.1;port=${justonce.broker.port}"
                        UserName="${justonce.broker.user}" Password="${justonce.broker.password}"/>
  </resourceAdapter>

  <jmsConnectionFactory jndiName="jms/bookshop"><properties.artemis/></jmsConnectionFactory>
  <!-- for justonce.outbox.transacted-factory -->
  <jmsConnectionFactory jndiName="jms/bookshop-transacted">
    <properties.artemis AllowLocalTransactions="true" ConfirmationWindowSize="1048576"/>
  </jmsConnectionFactory>
  <variable name="bookshop.queue" defaultValue="bookshop.shipments"/>
  <jmsQueue jndiName="jms/shipments"><properties.artemis Address="${bookshop.queue}"/></jmsQueue>
  <jmsActivationSpec id="bookshop/ShipmentListener">
    <properties.artemis destinationLookup="${bookshop.queue}" useJNDI="false" destinationType="jakarta.jms.Queue"
                        user="${justonce.broker.user}" password="${justonce.broker.password}"
                        maxSession="4" consumerWindowSize="0" setupAttempts="-1" setupInterval="1000"/>
  </jmsActivationSpec>
</server>
