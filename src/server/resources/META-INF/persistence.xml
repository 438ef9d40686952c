<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
             xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence https://jakarta.ee/xml/ns/persistence/persistence_3_0.xsd" version="3.0">
  <persistence-unit name="justonce" transaction-type="JTA">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <jta-data-source>jdbc/justonce</jta-data-source>
    <!-- a search for them would make each start read the whole archive -->
    <class>org.justonce.admin.AuditEntry</class>
    <class>org.justonce.catalogue.Product</class>
    <class>org.justonce.catalogue.StockMovement</class>
    <class>org.justonce.idempotency.FailFastSetting</class>
    <class>org.justonce.idempotency.IdempotencyRecord</class>
    <class>org.justonce.messaging.InboxEntry</class>
    <class>org.justonce.messaging.MessageFailure</class>
    <class>org.justonce.messaging.OutboxEvent</class>
    <class>org.justonce.order.Balance</class>
    <class>org.justonce.order.Deadlines</class>
    <class>org.justonce.order.HistoryEntry</class>
    <class>org.justonce.order.Order</class>
    <class>org.justonce.order.OrderAuthorization</class>
    <class>org.justonce.order.OrderLine</class>
    <class>org.justonce.order.OrderNote</class>
    <class>org.justonce.payment.receipt.Payment</class>
    <class>org.justonce.payment.hold.PaymentAuthorization</class>
    <class>org.justonce.payment.reversal.PaymentReversal</class>
    <class>org.justonce.platform.InstantConverter</class>
    <class>org.justonce.productfiles.ProductImport</class>
    <class>org.justonce.provider.ProviderEvent</class>
    <class>org.justonce.provider.checkout.PaymentAttempt</class>
    <class>org.justonce.provider.checkout.PaymentRequest</class>
    <class>org.justonce.refund.Refund</class>
    <class>org.justonce.reply.Reply</class>
    <class>org.justonce.security.ApiKey</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <!-- a shared cache would show one node the stale orders and records of another -->
    <shared-cache-mode>NONE</shared-cache-mode>
    <!-- commands are checked where they are read; entities hold what has been checked -->
    <validation-mode>NONE</validation-mode>
    <properties>
      <!-- else one CASE in a query writes all its values into the statement on Derby, which compiles it each time -->
      <property name="eclipselink.jdbc.allow-partial-bind-parameters" value="true"/>
      <!-- there is no such file, and the search for it reads the whole archive too -->
      <property name="eclipselink.exclude-eclipselink-orm" value="true"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="none"/>
      <property name="eclipselink.cache.shared.default" value="false"/>
    </properties>
  </persistence-unit>
</persistence>
