<?xml version="1.0" encoding="UTF-8"?>
<server>
  <!-- /health and /metrics on a port of their own, and no longer on the API's -->
  <variable name="admin.virtual.host" value="management"/>
  <httpEndpoint id="management" onError="FAIL" host="${justonce.http.host}" httpPort="${justonce.http.management.port}" httpsPort="-1" useNettyTransport="false"/>
  <virtualHost id="management" allowFromEndpointRef="management">
    <hostAlias>*:${justonce.http.management.port}</hostAlias>
  </virtualHost>
  <virtualHost id="default_host" allowFromEndpointRef="defaultHttpEndpoint"/>
</server>
