<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <!-- Jersey looks for providers in the application's package alone -->
  <servlet>
    <servlet-name>jersey</servlet-name>
    <servlet-class>org.glassfish.jersey.servlet.ServletContainer</servlet-class>
    <init-param>
      <param-name>jersey.config.server.provider.packages</param-name>
      <param-value>org.example.stock</param-value>
    </init-param>
    <load-on-startup>1</load-on-startup>
  </servlet>
  <servlet-mapping>
    <servlet-name>jersey</servlet-name>
    <url-pattern>/api/*</url-pattern>
  </servlet-mapping>

  <resource-ref>
    <res-ref-name>java:app/env/jms/justonce</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <res-sharing-scope>Unshareable</res-sharing-scope>
    <lookup-name>jms/stock</lookup-name>
  </resource-ref>
</web-app>
