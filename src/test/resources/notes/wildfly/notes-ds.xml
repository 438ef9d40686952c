<?xml version="1.0" encoding="UTF-8"?>
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <datasource jndi-name="java:/jdbc/notes" pool-name="notes">
    <connection-url>jdbc:postgresql://127.0.0.1:${justonce.db.port}/notes_wildfly</connection-url>
    <driver>postgresql.jar</driver>
    <security><user-name>${justonce.db.user}</user-name><password>${justonce.db.password}</password></security>
  </datasource>
  <datasource jndi-name="java:/jdbc/mail" pool-name="mail">
    <connection-url>jdbc:postgresql://127.0.0.1:${justonce.db.port}/mail_wildfly</connection-url>
    <driver>postgresql.jar</driver>
    <security><user-name>${justonce.db.user}</user-name><password>${justonce.db.password}</password></security>
  </datasource>
  <datasource jndi-name="java:/jdbc/empty" pool-name="empty">
    <connection-url>jdbc:postgresql://127.0.0.1:${justonce.db.port}/empty_wildfly</connection-url>
    <driver>postgresql.jar</driver>
    <security><user-name>${justonce.db.user}</user-name><password>${justonce.db.password}</password></security>
  </datasource>
</datasources>
