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
    <!-- for messages -->
    <feature>jndi-1.0</feature>
    <feature>mdb-4.0</feature>
    <!-- for operators -->
    <feature>appSecurity-5.0</feature>
  </featureManager>

  <include location="messaging.xml"/>

  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${justonce.http.port}" httpsPort="-1" useNettyTransport="false"/>
  <httpOptions id="defaultHttpOptions" AutoDecompression="false"/>
  <webApplication location="bookshop.war"/>

  <dataSource jndiName="jdbc/bookshop" type="javax.sql.ConnectionPoolDataSource" isolationLevel="TRANSACTION_READ_COMMITTED">
    <jdbcDriver>
      <library>
        <fileset dir="${server.config.dir}/lib/jdbc" includes="postgres*.jar"/>
      </library>
    </jdbcDriver>
    <properties.postgresql serverName="127.0.0.1" portNumber="${justonce.db.port}" databaseName="${justonce.db.name}"
                           user="${justonce.db.user}" password="${justonce.db.password}"/>
  </dataSource>

  <!-- a group has the role of its name -->
  <basicRegistry>
    <user name="olga" password="${bookshop.password}"/>
    <user name="ann" password="${bookshop.password}"/>
    <group name="ops"><member name="olga"/></group>
  </basicRegistry>
</server>
