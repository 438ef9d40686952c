<?xml version="1.0" encoding="UTF-8"?>
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/beans_4_0.xsd"
       version="4.0" bean-discovery-mode="annotated">
  <!-- a server may lack Jakarta Messaging and MicroProfile OpenAPI -->
  <scan>
    <exclude name="org.justonce.messaging.deadletter.DeadLetterQueue"><if-class-not-available name="jakarta.jms.Message"/></exclude>
    <exclude name="org.justonce.messaging.deadletter.DeadLetterSender"><if-class-not-available name="jakarta.jms.Message"/></exclude>
    <exclude name="org.justonce.messaging.DeadLetters"><if-class-not-available name="jakarta.jms.Message"/></exclude>
    <exclude name="org.justonce.messaging.IdempotentReceiver"><if-class-not-available name="jakarta.jms.Message"/></exclude>
    <exclude name="org.justonce.idempotency.documentation.OpenApiKeyDescription"><if-class-not-available name="org.eclipse.microprofile.openapi.OASFilter"/></exclude>
  </scan>
</beans>
