<?xml version="1.0" encoding="UTF-8"?>
<server description="A shop that calls Justonce">
  <featureManager onError="FAIL">
    <feature>restfulWS-3.1</feature>
    <feature>jsonb-3.0</feature>
    <feature>cdi-4.0</feature>
    <feature>mpRestClient-4.0</feature>
    <feature>mpHealth-4.0</feature>
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" onError="FAIL" host="127.0.0.1" httpPort="${justonce.http.port}" httpsPort="-1"/>

  <webApplication id="shop" name="shop" location="shop.war" contextRoot="/shop"/>
</server>
