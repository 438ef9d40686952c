<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd" version="3.0">
  <persistence-unit name="tickets" transaction-type="JTA">
    <jta-data-source>jdbc/justonce</jta-data-source>
    <mapping-file>META-INF/justonce/messages.xml</mapping-file>
    <class>org.example.tickets.Ticket</class>
    <class>org.example.tickets.Refund</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <shared-cache-mode>NONE</shared-cache-mode>
    <properties>
      <property name="eclipselink.jdbc.allow-partial-bind-parameters" value="true"/>
    </properties>
  </persistence-unit>

  <!-- the layers have to be told which of the two is theirs -->
  <persistence-unit name="reports" transaction-type="JTA">
    <jta-data-source>jdbc/justonce</jta-data-source>
    <class>org.example.tickets.Ticket</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
  </persistence-unit>
</persistence>
