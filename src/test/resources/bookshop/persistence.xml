<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="bookshop">
    <jta-data-source>jdbc/bookshop</jta-data-source>
    <mapping-file>META-INF/justonce/messages.xml</mapping-file>
  </persistence-unit>
</persistence>
