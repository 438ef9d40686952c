<?xml version="1.0" encoding="UTF-8"?>
<server description="Justonce">

  <config onError="FAIL"/>

  <featureManager onError="FAIL">
    <feature>servlet-6.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>jsonb-3.0</feature>
    <feature>jsonp-2.1</feature>
    <feature>cdi-4.0</feature>
    <feature>beanValidation-3.0</feature>
    <feature>persistence-3.1</feature>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>mdb-4.0</feature>
    <feature>messaging-3.1</feature>
    <feature>connectors-2.1</feature>
    <feature>concurrent-3.0</feature>
    <feature>jndi-1.0</feature>
    <feature>appSecurity-5.0</feature>
    <feature>faces-4.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpHealth-4.0</feature>
    <feature>mpMetrics-5.1</feature>
    <feature>mpOpenAPI-4.1</feature>
  </featureManager>

  <!-- an archive has beans when it says so: to search the classes of all libraries for some costs each start a fifth of its work -->
  <cdi enableImplicitBeanArchives="false"/>

  <!-- all figures of the server but those of requests: it keeps one for each method that anybody sends, known or not, until it stops -->
  <monitor filter="ConnectionPool,JVM,Session,ThreadPool,WebContainer"/>

  <!-- bootstrap.properties (or a -D option of the JVM) chooses the parts: plain | tls, derby | postgres, embedded | remote -->
  <include location="logging.xml"/>
  <include location="http.xml"/>
  <include location="http-${justonce.http.kind}.xml"/>
  <include location="security.xml"/>
  <include location="transactions.xml"/>
  <include location="db-${justonce.db.kind}.xml"/>
  <include location="broker-${justonce.broker.kind}.xml"/>
  <include location="application.xml"/>

</server>
