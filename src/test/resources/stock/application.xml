<?xml version="1.0" encoding="UTF-8"?>
<application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
  <application-name>stock</application-name>
  <module><ejb>stock-ejb.jar</ejb></module>
  <module><web><web-uri>stock-web.war</web-uri><context-root>/stock</context-root></web></module>
  <resource-ref>
    <res-ref-name>java:app/env/jms/justonce</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <res-sharing-scope>Unshareable</res-sharing-scope>
    <lookup-name>jms/stock</lookup-name>
  </resource-ref>
</application>
