<?xml version="1.0" encoding="UTF-8"?>
<entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                 xsi:schemaLocation="https://jakarta.ee/xml/ns/persistence/orm https://jakarta.ee/xml/ns/persistence/orm/orm_3_0.xsd" version="3.0">
  <entity class="org.justonce.messaging.InboxEntry"/>
  <entity class="org.justonce.messaging.MessageFailure"/>
  <entity class="org.justonce.messaging.OutboxEvent"/>
  <!-- for these entities only: the application's own instants stay as its provider stores them -->
  <converter class="org.justonce.platform.InstantConverter" auto-apply="false"/>
</entity-mappings>
