<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd" version="3.0">
  <!-- a host's unit, for the library's tests -->
  <persistence-unit name="layers" transaction-type="JTA">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <class>org.justonce.fixture.Product</class>
    <class>org.justonce.idempotency.FailFastSetting</class>
    <class>org.justonce.idempotency.IdempotencyRecord</class>
    <class>org.justonce.messaging.InboxEntry</class>
    <class>org.justonce.messaging.MessageFailure</class>
    <class>org.justonce.messaging.OutboxEvent</class>
    <class>org.justonce.platform.InstantConverter</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <shared-cache-mode>NONE</shared-cache-mode>
    <validation-mode>NONE</validation-mode>
    <properties>
      <property name="eclipselink.jdbc.allow-partial-bind-parameters" value="true"/>
      <property name="eclipselink.exclude-eclipselink-orm" value="true"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <property name="eclipselink.cache.shared.default" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
