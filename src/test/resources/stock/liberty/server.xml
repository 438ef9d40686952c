<?xml version="1.0" encoding="UTF-8"?>
<server>
  <featureManager>
    <feature>restfulWS-3.1</feature>
    <feature>servlet-6.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>cdi-4.0</feature>
    <feature>persistence-3.1</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>mpConfig-3.1</feature>
    <!-- for messages, here with Open Liberty's own engine -->
    <feature>jndi-1.0</feature>
    <feature>mdb-4.0</feature>
    <feature>messagingClient-3.0</feature>
    <feature>messagingServer-3.0</feature>
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${justonce.http.port}" httpsPort="-1" useNettyTransport="false"/>

  <dataSource jndiName="jdbc/stock" type="javax.sql.ConnectionPoolDataSource">
    <jdbcDriver>
      <library>
        <fileset dir="${server.config.dir}/lib/jdbc" includes="postgres*.jar"/>
      </library>
    </jdbcDriver>
    <properties.postgresql serverName="127.0.0.1" portNumber="${justonce.db.port}" databaseName="${justonce.db.name}"
                           user="${justonce.db.user}" password="${justonce.db.password}"/>
  </dataSource>

  <wasJmsEndpoint enabled="false"/>
  <messagingEngine>
    <queue id="deliveries"/>
    <topicSpace id="news"/>
  </messagingEngine>
  <jmsConnectionFactory jndiName="jms/stock"><properties.wasJms/></jmsConnectionFactory>
  <!-- its priority and time to live replace those of a sender -->
  <jmsQueue id="deliveries" jndiName="jms/deliveries"><properties.wasJms queueName="deliveries" priority="8" timeToLive="2d"/></jmsQueue>
  <jmsTopic jndiName="jms/events"><properties.wasJms topicName="events" topicSpace="news"/></jmsTopic>
  <jmsActivationSpec id="stock/stock-ejb/DeliveryListener"><properties.wasJms destinationRef="deliveries"/></jmsActivationSpec>
</server>
