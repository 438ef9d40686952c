<?xml version="1.0" encoding="UTF-8"?>
<!-- etc/broker.xml of a stand-alone Artemis as Justonce needs it; the tests run this file -->
<configuration xmlns="urn:activemq" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
               xsi:schemaLocation="urn:activemq /schema/artemis-configuration.xsd">
  <core xmlns="urn:activemq:core" xsi:schemaLocation="urn:activemq:core ">
    <name>justonce</name>
    <persistence-enabled>true</persistence-enabled>
    <journal-type>NIO</journal-type>
    <journal-directory>data/journal</journal-directory>
    <bindings-directory>data/bindings</bindings-directory>
    <paging-directory>data/paging</paging-directory>
    <large-messages-directory>data/large-messages</large-messages-directory>
    <max-disk-usage>98</max-disk-usage>

    <!-- how many ids of events it remembers, also over a restart, to drop what a relay sends again: far above
         justonce.outbox.batch times the number of nodes -->
    <id-cache-size>20000</id-cache-size>
    <persist-id-cache>true</persist-id-cache>

    <!-- both from -D options of the broker's JVM (JAVA_ARGS_APPEND); AMQP and STOMP only for producers that speak no JMS -->
    <acceptors>
      <acceptor name="clients">tcp://${justonce.broker.host:127.0.0.1}:${justonce.broker.port:61616}?protocols=CORE,AMQP,STOMP;sslEnabled=${justonce.broker.ssl:false};keyStorePath=${justonce.broker.keystore:none};keyStorePassword=${justonce.broker.keystore.password:none}</acceptor>
    </acceptors>

    <!-- users and their roles stand in artemis-users.properties and artemis-roles.properties -->
    <security-enabled>true</security-enabled>
    <management-message-rbac>true</management-message-rbac>
    <security-settings>
      <!-- administrators, who also own what is not named below -->
      <security-setting match="#">
        <permission type="createNonDurableQueue" roles="amq"/>
        <permission type="deleteNonDurableQueue" roles="amq"/>
        <permission type="createDurableQueue" roles="amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="createAddress" roles="amq"/>
        <permission type="deleteAddress" roles="amq"/>
        <permission type="consume" roles="amq"/>
        <permission type="browse" roles="amq"/>
        <permission type="send" roles="amq"/>
        <permission type="manage" roles="amq"/>
        <permission type="view" roles="amq"/>
        <permission type="edit" roles="amq"/>
      </security-setting>
      <!-- temporary queues for replies, whose names are random and have no dot -->
      <security-setting match="*">
        <permission type="createAddress" roles="justonce,payment-gateways,order-partners,warehouses,acme,globex,amq"/>
        <permission type="deleteAddress" roles="justonce,payment-gateways,order-partners,warehouses,acme,globex,amq"/>
        <permission type="createNonDurableQueue" roles="justonce,payment-gateways,order-partners,warehouses,acme,globex,amq"/>
        <permission type="deleteNonDurableQueue" roles="justonce,payment-gateways,order-partners,warehouses,acme,globex,amq"/>
        <permission type="consume" roles="justonce,payment-gateways,order-partners,warehouses,acme,globex,amq"/>
        <permission type="send" roles="justonce,amq"/>
        <permission type="createDurableQueue" roles="amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="browse" roles="amq"/>
      </security-setting>
      <!-- the application may ask whether messages can be dropped, and which dead letters there are -->
      <security-setting match="activemq.management">
        <permission type="manage" roles="justonce,amq"/>
        <permission type="send" roles="amq"/>
        <permission type="createAddress" roles="justonce,amq"/>
        <permission type="createDurableQueue" roles="justonce,amq"/>
      </security-setting>
      <security-setting match="mops.broker.getAddressSettingsAsJSON">
        <permission type="view" roles="justonce,amq"/>
      </security-setting>
      <security-setting match="mops.queue.DLQ.#">
        <permission type="view" roles="justonce,amq"/>
        <permission type="edit" roles="amq"/>
      </security-setting>
      <!-- justonce: the application; it sends here what an operator takes back from the dead letters -->
      <security-setting match="justonce.payment-results">
        <permission type="consume" roles="justonce"/>
        <permission type="browse" roles="justonce,amq"/>
        <permission type="send" roles="justonce,payment-gateways"/>
      </security-setting>
      <security-setting match="justonce.orders">
        <permission type="consume" roles="justonce"/>
        <permission type="browse" roles="justonce,amq"/>
        <permission type="send" roles="justonce,order-partners"/>
      </security-setting>
      <security-setting match="justonce.stock-movements">
        <permission type="consume" roles="justonce"/>
        <permission type="browse" roles="justonce,amq"/>
        <permission type="send" roles="justonce,warehouses"/>
      </security-setting>
      <!-- where partners and warehouses wait for answers; their clients make these queues when they first use them -->
      <security-setting match="answers.#">
        <permission type="send" roles="justonce"/>
        <permission type="createAddress" roles="order-partners,warehouses"/>
        <permission type="createDurableQueue" roles="order-partners,warehouses"/>
        <permission type="consume" roles="order-partners,warehouses"/>
        <permission type="browse" roles="order-partners,warehouses,amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="deleteAddress" roles="amq"/>
      </security-setting>
      <!-- payment gateways may not read the replies to orders -->
      <security-setting match="answers.payments.#">
        <permission type="send" roles="justonce"/>
        <permission type="createAddress" roles="payment-gateways,amq"/>
        <permission type="createDurableQueue" roles="payment-gateways,amq"/>
        <permission type="consume" roles="payment-gateways,amq"/>
        <permission type="browse" roles="payment-gateways,amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="deleteAddress" roles="amq"/>
      </security-setting>
      <!-- partners that are kept apart: each has its own role, address, divert and reply queues -->
      <security-setting match="orders.acme">
        <permission type="send" roles="acme"/>
      </security-setting>
      <security-setting match="answers.acme.#">
        <permission type="send" roles="justonce"/>
        <permission type="createAddress" roles="acme,amq"/>
        <permission type="createDurableQueue" roles="acme,amq"/>
        <permission type="consume" roles="acme,amq"/>
        <permission type="browse" roles="acme,amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="deleteAddress" roles="amq"/>
      </security-setting>
      <security-setting match="orders.globex">
        <permission type="send" roles="globex"/>
      </security-setting>
      <security-setting match="answers.globex.#">
        <permission type="send" roles="justonce"/>
        <permission type="createAddress" roles="globex,amq"/>
        <permission type="createDurableQueue" roles="globex,amq"/>
        <permission type="consume" roles="globex,amq"/>
        <permission type="browse" roles="globex,amq"/>
        <permission type="deleteDurableQueue" roles="amq"/>
        <permission type="deleteAddress" roles="amq"/>
      </security-setting>
      <security-setting match="DLQ">
        <permission type="consume" roles="justonce,amq"/>
        <permission type="browse" roles="justonce,amq"/>
      </security-setting>
      <!-- the queue of a durable subscription belongs to this address -->
      <security-setting match="justonce.order-events">
        <permission type="send" roles="justonce"/>
        <permission type="createDurableQueue" roles="order-subscribers"/>
        <permission type="deleteDurableQueue" roles="order-subscribers,amq"/>
        <permission type="consume" roles="order-subscribers"/>
        <permission type="browse" roles="order-subscribers,amq"/>
      </security-setting>
    </security-settings>

    <address-settings>
      <address-setting match="#">
        <dead-letter-address>DLQ</dead-letter-address>
        <expiry-address>DLQ</expiry-address>
        <!-- for STOMP and AMQP clients that do not say that they mean a queue -->
        <default-address-routing-type>ANYCAST</default-address-routing-type>
        <!-- never DROP: the broker would confirm messages that it throws away -->
        <address-full-policy>PAGE</address-full-policy>
        <!-- a crash counts as an attempt, so ten or more -->
        <max-delivery-attempts>10</max-delivery-attempts>
        <redelivery-delay>1000</redelivery-delay>
        <redelivery-delay-multiplier>2.0</redelivery-delay-multiplier>
        <max-redelivery-delay>30000</max-redelivery-delay>
        <!-- a misspelt name is an error, and not a new queue that nobody reads -->
        <auto-create-queues>false</auto-create-queues>
        <auto-create-addresses>false</auto-create-addresses>
      </address-setting>
      <!-- while an address lacks its queue, the broker would confirm messages and throw them away -->
      <address-setting match="justonce.payment-results">
        <send-to-dla-on-no-route>true</send-to-dla-on-no-route>
      </address-setting>
      <address-setting match="justonce.orders">
        <send-to-dla-on-no-route>true</send-to-dla-on-no-route>
      </address-setting>
      <address-setting match="justonce.stock-movements">
        <send-to-dla-on-no-route>true</send-to-dla-on-no-route>
      </address-setting>
      <address-setting match="justonce.order-events">
        <!-- an event waits for a subscriber that fails, however long. A delay would let the next events overtake it -->
        <max-delivery-attempts>-1</max-delivery-attempts>
        <redelivery-delay>0</redelivery-delay>
        <!-- each order is a message group; without buckets, each subscription would remember them all -->
        <default-group-buckets>1024</default-group-buckets>
      </address-setting>
      <address-setting match="answers.#">
        <!-- a reply waits for a receiver that fails, however long -->
        <max-delivery-attempts>-1</max-delivery-attempts>
        <!-- a reply that has expired is no dead letter -->
        <expiry-address/>
        <auto-create-queues>true</auto-create-queues>
        <auto-create-addresses>true</auto-create-addresses>
        <auto-delete-queues>false</auto-delete-queues>
        <auto-delete-addresses>false</auto-delete-addresses>
        <default-address-routing-type>ANYCAST</default-address-routing-type>
        <default-queue-routing-type>ANYCAST</default-queue-routing-type>
      </address-setting>
      <!-- for the answers to administrators -->
      <address-setting match="activemq.management#">
        <auto-create-queues>true</auto-create-queues>
        <auto-create-addresses>true</auto-create-addresses>
      </address-setting>
      <!-- a dead letter that was not sent again after all stays where it is, and is seen at once -->
      <address-setting match="DLQ">
        <max-delivery-attempts>-1</max-delivery-attempts>
        <redelivery-delay>0</redelivery-delay>
        <max-redelivery-delay>0</max-redelivery-delay>
      </address-setting>
    </address-settings>

    <!-- they overwrite whatever a partner says about itself -->
    <diverts>
      <divert name="from-acme">
        <address>orders.acme</address>
        <forwarding-address>justonce.orders</forwarding-address>
        <exclusive>true</exclusive>
        <transformer>
          <class-name>org.apache.activemq.artemis.core.server.transformer.AddHeadersTransformer</class-name>
          <property key="justonceSender" value="acme"/>
          <property key="justonceTenants" value="acme"/>
        </transformer>
      </divert>
      <divert name="from-globex">
        <address>orders.globex</address>
        <forwarding-address>justonce.orders</forwarding-address>
        <exclusive>true</exclusive>
        <transformer>
          <class-name>org.apache.activemq.artemis.core.server.transformer.AddHeadersTransformer</class-name>
          <property key="justonceSender" value="globex"/>
          <property key="justonceTenants" value="globex"/>
        </transformer>
      </divert>
    </diverts>

    <addresses>
      <address name="orders.acme">
        <anycast>
          <queue name="orders.acme"/>
        </anycast>
      </address>
      <address name="orders.globex">
        <anycast>
          <queue name="orders.globex"/>
        </anycast>
      </address>
      <address name="justonce.payment-results">
        <anycast>
          <queue name="justonce.payment-results"/>
        </anycast>
      </address>
      <address name="justonce.orders">
        <anycast>
          <queue name="justonce.orders"/>
        </anycast>
      </address>
      <address name="justonce.stock-movements">
        <anycast>
          <queue name="justonce.stock-movements"/>
        </anycast>
      </address>
      <address name="DLQ">
        <anycast>
          <queue name="DLQ"/>
        </anycast>
      </address>
      <!-- a topic: each subscription has a queue of its own -->
      <address name="justonce.order-events">
        <multicast/>
      </address>
    </addresses>
  </core>
</configuration>
