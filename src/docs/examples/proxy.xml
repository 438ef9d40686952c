<?xml version="1.0" encoding="UTF-8"?>
<!-- justonce-data/config/proxy.xml of a node behind a proxy that terminates TLS; the tests run this file -->
<server>
  <httpEndpoint id="defaultHttpEndpoint">
    <!-- Trusts forwarded headers from loopback and private IPv4 networks. To trust other proxies instead, name them in a
         regular expression: proxies="100[.]64[.]0[.](5|6)|fd00:.*" -->
    <remoteIp/>
  </httpEndpoint>
  <!-- browsers send the console's cookie only over HTTPS -->
  <httpSession cookieSecure="true"/>
</server>
