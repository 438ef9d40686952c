<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" metadata-complete="true">
  <enterprise-beans>
    <session>
      <ejb-name>Warehouse</ejb-name>
      <local-bean/>
      <ejb-class>org.example.stock.odd.DeclaredWarehouse</ejb-class>
      <session-type>Stateless</session-type>
    </session>
    <session>
      <ejb-name>AuditedWarehouse</ejb-name>
      <local-bean/>
      <ejb-class>org.example.stock.AuditedWarehouse</ejb-class>
      <session-type>Stateless</session-type>
    </session>
    <message-driven>
      <ejb-name>DeliveryListener</ejb-name>
      <ejb-class>org.example.stock.odd.DeclaredListener</ejb-class>
      <messaging-type>jakarta.jms.MessageListener</messaging-type>
      <activation-config>
        <activation-config-property>
          <activation-config-property-name>destinationLookup</activation-config-property-name>
          <activation-config-property-value>jms/deliveries</activation-config-property-value>
        </activation-config-property>
      </activation-config>
    </message-driven>
  </enterprise-beans>
</ejb-jar>
