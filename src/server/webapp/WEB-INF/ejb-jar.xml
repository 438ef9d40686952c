<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/ejb-jar_4_0.xsd" version="4.0">
  <enterprise-beans>
    <!-- here and not by annotation: an application that uses the layers only has a schema and a broker of its own making;
         work that sends events begins after the embedded broker and ends before it -->
    <session>
      <ejb-name>PeriodicWork</ejb-name>
      <depends-on>
        <ejb-name>SchemaMigration</ejb-name>
        <ejb-name>EmbeddedBroker</ejb-name>
      </depends-on>
    </session>
  </enterprise-beans>
</ejb-jar>
