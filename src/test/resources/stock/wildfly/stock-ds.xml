<?xml version="1.0" encoding="UTF-8"?>
<datasources xmlns="http://www.jboss.org/ironjacamar/schema">
  <datasource jndi-name="java:/jdbc/stock" pool-name="stock">
    <connection-url>jdbc:postgresql://127.0.0.1:${justonce.db.port}/${justonce.db.name}</connection-url>
    <driver>postgresql.jar</driver>
    <security><user-name>${justonce.db.user}</user-name><password>${justonce.db.password}</password></security>
  </datasource>
</datasources>
