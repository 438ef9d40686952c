<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE resources PUBLIC "-//Payara.fish//DTD Payara Server 7 Resource Definitions//EN" "https://raw.githubusercontent.com/payara/Payara/refs/heads/main/appserver/connectors/descriptors/src/server/resources/glassfish/lib/dtds/payara7-resources_1_8-1.dtd">
<resources>
  <!-- The database: not XA. Each connection is checked when it is taken: the pool would keep one that the database has ended, or that stays read-only -->
  <jdbc-connection-pool name="justonce" datasource-classname="org.postgresql.ds.PGSimpleDataSource" res-type="javax.sql.DataSource"
      steady-pool-size="2" max-pool-size="48" max-wait-time-in-millis="2000"
      is-connection-validation-required="true" connection-validation-method="table"
      validation-table-name="generate_series(1, 1 / (NOT current_setting('transaction_read_only')::boolean)::integer)"
      init-sql="SELECT set_config(name, CASE WHEN value ~ '[A-Za-z]' THEN (extract(epoch FROM value::interval) * 1000)::bigint::text ELSE value END, false), set_config('timezone', 'UTC', false), set_config('synchronous_commit', CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false) FROM (VALUES ('lock_timeout', '${ENV=JUSTONCE_DB_LOCK_TIMEOUT:5s}'), ('idle_in_transaction_session_timeout', '${ENV=JUSTONCE_DB_ABANDON_TIMEOUT:60s}'), ('tcp_keepalives_idle', '20'), ('tcp_keepalives_interval', '10'), ('tcp_keepalives_count', '3')) AS setting (name, value)">
    <property name="url" value="jdbc:postgresql://${ENV=JUSTONCE_DB_HOST:127.0.0.1}:${ENV=JUSTONCE_DB_PORT:5432}/${ENV=JUSTONCE_DB_NAME:justonce}?ApplicationName=justonce&amp;targetServerType=primary&amp;sslmode=${ENV=JUSTONCE_DB_SSL_MODE:prefer}&amp;connectTimeout=2&amp;socketFactory=org.justonce.driver.HostTimeoutSocketFactory&amp;loginTimeout=10&amp;hostRecheckSeconds=60&amp;socketTimeout=${ENV=JUSTONCE_DB_SOCKET_SECONDS:20}&amp;tcpKeepAlive=true&amp;logServerErrorDetail=false"/>
    <property name="user" value="${ENV=JUSTONCE_DB_USER:justonce}"/>
    <property name="password" value="${ENV=JUSTONCE_DB_PASSWORD}"/>
  </jdbc-connection-pool>
  <jdbc-resource jndi-name="jdbc/justonce" pool-name="justonce"/>

  <!-- Payara logs in with a pool's UserName and Password, although it finds no setter for them -->
  <connector-connection-pool name="broker" resource-adapter-name="artemis" connection-definition-name="jakarta.jms.ConnectionFactory"
      steady-pool-size="0" max-pool-size="16" max-wait-time-in-millis="5000">
    <property name="UserName" value="${ENV=JUSTONCE_BROKER_USER:justonce}"/>
    <property name="Password" value="${ENV=JUSTONCE_BROKER_PASSWORD}"/>
  </connector-connection-pool>
  <connector-resource jndi-name="jms/justonce" pool-name="broker"/>

  <!-- for events and replies -->
  <connector-connection-pool name="broker-transacted" resource-adapter-name="artemis" connection-definition-name="jakarta.jms.ConnectionFactory"
      steady-pool-size="0" max-pool-size="8" max-wait-time-in-millis="5000">
    <property name="UserName" value="${ENV=JUSTONCE_BROKER_USER:justonce}"/>
    <property name="Password" value="${ENV=JUSTONCE_BROKER_PASSWORD}"/>
    <property name="AllowLocalTransactions" value="true"/>
    <property name="ConfirmationWindowSize" value="1048576"/>
  </connector-connection-pool>
  <connector-resource jndi-name="jms/justonce-transacted" pool-name="broker-transacted"/>
</resources>
