<?xml version="1.0" encoding="UTF-8"?>
<messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
  <server>
    <jms-destinations>
      <jms-queue name="deliveries"><entry name="java:/jms/deliveries"/></jms-queue>
      <jms-topic name="events"><entry name="java:/jms/events"/></jms-topic>
    </jms-destinations>
  </server>
</messaging-deployment>
