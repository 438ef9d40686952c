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
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${justonce.http.port}" httpsPort="-1" useNettyTransport="false"/>

  <jdbcDriver id="h2" javax.sql.ConnectionPoolDataSource="org.h2.jdbcx.JdbcDataSource">
    <library><file name="${h2.jar}"/></library>
  </jdbcDriver>
  <dataSource jndiName="jdbc/forgetful" type="javax.sql.ConnectionPoolDataSource" jdbcDriverRef="h2">
    <properties URL="jdbc:h2:${databases}/forgetful"/>
  </dataSource>
  <dataSource jndiName="jdbc/h2" type="javax.sql.ConnectionPoolDataSource" jdbcDriverRef="h2">
    <properties URL="jdbc:h2:${databases}/h2;WRITE_DELAY=0"/>
  </dataSource>
  <dataSource jndiName="jdbc/derby" type="javax.sql.ConnectionPoolDataSource" isolationLevel="TRANSACTION_READ_COMMITTED">
    <jdbcDriver>
      <library><fileset dir="${server.config.dir}/lib/jdbc" includes="derb*.jar"/></library>
    </jdbcDriver>
    <properties.derby.embedded databaseName="${databases}/derby"/>
  </dataSource>
</server>
