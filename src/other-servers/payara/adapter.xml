<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE resources PUBLIC "-//Payara.fish//DTD Payara Server 7 Resource Definitions//EN" "https://raw.githubusercontent.com/payara/Payara/refs/heads/main/appserver/connectors/descriptors/src/server/resources/glassfish/lib/dtds/payara7-resources_1_8-1.dtd">
<resources>
  <!-- A stand-alone Artemis. Unless it is forced, it prefers the trust store of Payara to one in its parameters -->
  <resource-adapter-config resource-adapter-name="artemis">
    <property name="ConnectorClassName" value="org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory"/>
    <property name="ConnectionParameters" value="host=${ENV=JUSTONCE_BROKER_HOST:127.0.0.1};port=${ENV=JUSTONCE_BROKER_PORT:61616};forceSSLParameters=true;${ENV=JUSTONCE_BROKER_CONNECTION_PARAMETERS:sslEnabled=false}"/>
    <property name="UserName" value="${ENV=JUSTONCE_BROKER_USER:justonce}"/>
    <property name="Password" value="${ENV=JUSTONCE_BROKER_PASSWORD}"/>
  </resource-adapter-config>
</resources>
