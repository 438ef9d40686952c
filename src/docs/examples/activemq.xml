<?xml version="1.0" encoding="UTF-8"?>
<!-- conf/activemq.xml of ActiveMQ Classic 6 as Justonce needs it; the tests run this file. Passwords come from the environment -->
<beans xmlns="http://www.springframework.org/schema/beans" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="http://www.springframework.org/schema/beans http://www.springframework.org/schema/beans/spring-beans.xsd
                           http://activemq.apache.org/schema/core http://activemq.apache.org/schema/core/activemq-core.xsd">
  <bean class="org.springframework.context.support.PropertySourcesPlaceholderConfigurer"/>

  <broker xmlns="http://activemq.apache.org/schema/core" brokerName="justonce" dataDirectory="${activemq.data}" useJmx="false">
    <destinationPolicy>
      <policyMap>
        <policyEntries>
          <!-- a queue of dead letters for each queue, also for what is not persistent and what dies a second time -->
          <policyEntry queue="justonce.>">
            <deadLetterStrategy>
              <individualDeadLetterStrategy queuePrefix="DLQ." processNonPersistent="true" enableAudit="false"/>
            </deadLetterStrategy>
          </policyEntry>
          <!-- and one for the events that a subscriber's client gives up -->
          <policyEntry topic="justonce.>">
            <deadLetterStrategy>
              <individualDeadLetterStrategy topicPrefix="DLQ." enableAudit="false"/>
            </deadLetterStrategy>
          </policyEntry>
          <!-- so many dead letters can be seen and sent again; the others move up -->
          <policyEntry queue="DLQ.>" maxPageSize="10000" maxBrowsePageSize="10000"/>
          <!-- a selector sees only one page of a queue. A reply that has expired is no dead letter -->
          <policyEntry queue="answers.>" maxPageSize="10000" maxExpirePageSize="10000">
            <deadLetterStrategy><sharedDeadLetterStrategy processExpired="false"/></deadLetterStrategy>
          </policyEntry>
        </policyEntries>
      </policyMap>
    </destinationPolicy>

    <destinations>
      <queue physicalName="justonce.payment-results"/>
      <queue physicalName="justonce.orders"/>
      <queue physicalName="justonce.stock-movements"/>
      <queue physicalName="DLQ.justonce.payment-results"/>
      <queue physicalName="DLQ.justonce.orders"/>
      <queue physicalName="DLQ.justonce.stock-movements"/>
      <queue physicalName="DLQ.justonce.order-events"/>
      <topic physicalName="justonce.order-events"/>
    </destinations>

    <plugins>
      <simpleAuthenticationPlugin>
        <users>
          <authenticationUser username="justonce" password="${JUSTONCE_BROKER_PASSWORD}" groups="all,justonce"/>
          <authenticationUser username="gateway" password="${GATEWAY_PASSWORD}" groups="all,payment-gateways"/>
          <authenticationUser username="subscriber" password="${SUBSCRIBER_PASSWORD}" groups="all,order-subscribers"/>
          <authenticationUser username="partner" password="${PARTNER_PASSWORD}" groups="all,order-partners"/>
          <authenticationUser username="warehouse" password="${WAREHOUSE_PASSWORD}" groups="all,warehouses"/>
        </users>
      </simpleAuthenticationPlugin>
      <authorizationPlugin>
        <map>
          <authorizationMap>
            <authorizationEntries>
              <authorizationEntry queue="justonce.payment-results" read="justonce" write="justonce,payment-gateways" admin="justonce"/>
              <authorizationEntry queue="justonce.orders" read="justonce" write="justonce,order-partners" admin="justonce"/>
              <authorizationEntry queue="justonce.stock-movements" read="justonce" write="justonce,warehouses" admin="justonce"/>
              <authorizationEntry queue="DLQ.>" read="justonce" write="justonce" admin="justonce"/>
              <authorizationEntry queue="answers.>" read="order-partners,warehouses" write="justonce" admin="order-partners,warehouses"/>
              <authorizationEntry queue="answers.payments.>" read="payment-gateways" write="justonce" admin="payment-gateways"/>
              <authorizationEntry topic="justonce.order-events" read="order-subscribers" write="justonce" admin="justonce"/>
              <!-- clients ask for these by default -->
              <authorizationEntry topic="ActiveMQ.Advisory.>" read="justonce" write="all" admin="all"/>
              <authorizationEntry topic="ActiveMQ.Advisory.TempQueue" read="all"/>
              <authorizationEntry topic="ActiveMQ.Advisory.TempTopic" read="all"/>
            </authorizationEntries>
          </authorizationMap>
        </map>
      </authorizationPlugin>
    </plugins>

    <transportConnectors>
      <transportConnector name="clients" uri="tcp://${justonce.broker.host:127.0.0.1}:${justonce.broker.port:61616}?wireFormat.maxFrameSize=8388608"/>
    </transportConnectors>
  </broker>
</beans>
