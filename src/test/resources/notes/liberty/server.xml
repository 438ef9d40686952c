<?xml version="1.0" encoding="UTF-8"?>
<server>
  <!-- no more than the library needs: no messaging, no metrics, no OpenAPI, no security -->
  <featureManager>
    <feature>restfulWS-3.1</feature>
    <feature>servlet-6.0</feature>
    <feature>jsonb-3.0</feature>
    <feature>cdi-4.0</feature>
    <feature>persistence-3.1</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>concurrent-3.0</feature>
    <feature>mpConfig-3.1</feature>
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${justonce.http.port}" httpsPort="-1" useNettyTransport="false"/>
  <httpOptions id="defaultHttpOptions" AutoDecompression="false"/>
  <webApplication location="notes.war"/>

  <jdbcDriver id="postgresql">
    <library>
      <fileset dir="${server.config.dir}/lib/jdbc" includes="postgres*.jar"/>
    </library>
  </jdbcDriver>
  <dataSource jndiName="jdbc/notes" type="javax.sql.ConnectionPoolDataSource" jdbcDriverRef="postgresql"
              isolationLevel="TRANSACTION_READ_COMMITTED">
    <properties.postgresql serverName="127.0.0.1" portNumber="${justonce.db.port}" databaseName="notes_liberty"
                           user="${justonce.db.user}" password="${justonce.db.password}"/>
  </dataSource>

  <!-- for other applications of the tests -->
  <dataSource jndiName="jdbc/mail" type="javax.sql.ConnectionPoolDataSource" jdbcDriverRef="postgresql"
              isolationLevel="TRANSACTION_READ_COMMITTED">
    <properties.postgresql serverName="127.0.0.1" portNumber="${justonce.db.port}" databaseName="mail_liberty"
                           user="${justonce.db.user}" password="${justonce.db.password}"/>
  </dataSource>
  <dataSource jndiName="jdbc/empty" type="javax.sql.ConnectionPoolDataSource" jdbcDriverRef="postgresql"
              isolationLevel="TRANSACTION_READ_COMMITTED">
    <properties.postgresql serverName="127.0.0.1" portNumber="${justonce.db.port}" databaseName="empty_liberty"
                           user="${justonce.db.user}" password="${justonce.db.password}"/>
  </dataSource>
</server>
