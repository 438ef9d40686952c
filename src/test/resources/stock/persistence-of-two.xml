<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="reports">
    <jta-data-source>jdbc/stock</jta-data-source>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
  </persistence-unit>
  <persistence-unit name="stock">
    <jta-data-source>jdbc/stock</jta-data-source>
    <mapping-file>META-INF/justonce/messages.xml</mapping-file>
    <properties>
      <property name="wildfly.jpa.default-unit" value="true"/>
    </properties>
  </persistence-unit>
</persistence>
