<?xml version="1.0" encoding="UTF-8"?>
<server>
  <include location="artemis.xml"/>

  <!-- a stand-alone Artemis, or a primary and its backup as mq1,mq2 -->
  <variable name="justonce.broker.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.broker.port" defaultValue="61616"/>
  <variable name="justonce.broker.connection-parameters" defaultValue="sslEnabled=false"/>

  <variable name="adapter.location" defaultValue="${server.config.dir}/artemis-rar"/>
  <resourceAdapter id="artemis" location="${adapter.location}">
    <classloader commonLibraryRef="global"/>
    <properties.artemis ConnectorClassName="org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory"
                        ConnectionParameters="host=${justonce.broker.host};port=${justonce.broker.port};${justonce.broker.connection-parameters}"
                        UserName="${justonce.broker.user}" Password="${justonce.broker.password}"/>
  </resourceAdapter>
</server>
