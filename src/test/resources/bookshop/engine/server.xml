<?xml version="1.0" encoding="UTF-8"?>
<!-- an Open Liberty that is only a broker -->
<server>
  <featureManager>
    <feature>messagingServer-3.0</feature>
  </featureManager>

  <wasJmsEndpoint id="InboundJmsCommsEndpoint" host="127.0.0.1" wasJmsPort="${justonce.broker.port}" wasJmsSSLPort="-1"/>
  <messagingEngine>
    <queue id="bookshop.shipments" maintainStrictOrder="true" failedDeliveryPolicy="KEEP_TRYING"/>
  </messagingEngine>
</server>
