<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE payara-web-app PUBLIC "-//Payara.fish//DTD Payara Server 7 Servlet 6.1 Revision 1//EN" "https://raw.githubusercontent.com/payara/Payara/refs/heads/main/appserver/deployment/dtds/src/server/resources/glassfish/lib/dtds/payara7-web-app_6_1-1.dtd">
<payara-web-app>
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
  <!-- the libraries of the archive come before the server's older ones. Payara also clears the SLF4J that a WAR sees when it
       unloads it, as it does at each start, and that must not be the resource adapter's -->
  <class-loader delegate="false"/>
</payara-web-app>
