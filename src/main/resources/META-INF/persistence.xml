<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd" version="3.0">
  <persistence-unit name="justonce" transaction-type="JTA">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <jta-data-source>jdbc/justonce</jta-data-source>
    <!-- all entities of the archive, also outside a server -->
    <exclude-unlisted-classes>false</exclude-unlisted-classes>
    <!-- a shared cache would show one node the stale orders and records of another -->
    <shared-cache-mode>NONE</shared-cache-mode>
    <!-- commands are checked where they are read; entities hold what has been checked -->
    <validation-mode>NONE</validation-mode>
    <properties>
      <!-- else one CASE in a query writes all its values into the statement on Derby, which compiles it each time -->
      <property name="eclipselink.jdbc.allow-partial-bind-parameters" value="true"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <property name="eclipselink.cache.shared.default" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
