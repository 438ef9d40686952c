<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE glassfish-web-app PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Servlet 3.0//EN" "http://glassfish.org/dtds/glassfish-web-app_3_0-1.dtd">
<glassfish-web-app>
  <context-root>/</context-root>
  <!-- Payara ignores this attribute in web.xml. Its listener's setting would change every cookie, also that of single sign-on -->
  <session-config>
    <cookie-properties>
      <property name="cookieSameSite" value="Strict"/>
    </cookie-properties>
  </session-config>
  <resource-ref>
    <res-ref-name>jdbc/justonce</res-ref-name>
    <jndi-name>jdbc/justonce</jndi-name>
  </resource-ref>
  <resource-ref>
    <res-ref-name>jms/justonce</res-ref-name>
    <jndi-name>jms/justonce</jndi-name>
  </resource-ref>
  <!-- the libraries of the archive come before the server's older ones -->
  <class-loader delegate="false"/>
</glassfish-web-app>
