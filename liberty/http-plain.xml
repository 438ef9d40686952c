<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.http.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.http.version" defaultValue="http/2"/>
  <variable name="justonce.http.port" defaultValue="9080"/>

  <!-- without TLS: on loopback, and behind a proxy that has it. On the Netty transport, streamed responses hang -->
  <httpEndpoint id="defaultHttpEndpoint" onError="FAIL" host="${justonce.http.host}" httpPort="${justonce.http.port}" httpsPort="-1" headersRef="answers"
                protocolVersion="${justonce.http.version}" useNettyTransport="false"/>
</server>
