<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.http.host" defaultValue="127.0.0.1"/>
  <variable name="justonce.http.version" defaultValue="http/2"/>
  <variable name="justonce.http.port" defaultValue="9443"/>

  <featureManager>
    <feature>transportSecurity-1.0</feature>
  </featureManager>

  <httpEndpoint id="defaultHttpEndpoint" onError="FAIL" host="${justonce.http.host}" httpPort="-1" httpsPort="${justonce.http.port}" headersRef="answers"
                protocolVersion="${justonce.http.version}" useNettyTransport="false"/>

  <!-- a certificate that is renewed in its place is taken up without a restart -->
  <keyStore id="defaultKeyStore" location="${justonce.http.keystore}" type="PKCS12" password="${justonce.http.keystore.password}"
            updateTrigger="polled" pollingRate="30s"/>
  <!-- this is also what the application trusts that it calls: who is in the store, and whom Java trusts by itself -->
  <ssl id="defaultSSLConfig" keyStoreRef="defaultKeyStore" trustDefaultCerts="true" sslProtocol="TLSv1.2,TLSv1.3"/>

  <!-- browsers never come back without TLS, and never send the session of the console without it -->
  <webContainer addStrictTransportSecurityHeader="max-age=31536000"/>
  <httpSession cookieSecure="true"/>
</server>
