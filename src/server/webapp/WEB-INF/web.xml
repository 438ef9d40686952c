<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd" version="6.0">
  <display-name>Justonce</display-name>

  <!-- closed for all but operators, whatever a server makes of the roles in the code; the filter "entry" knows the callers of the rest of the API -->
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>operators</web-resource-name>
      <url-pattern>/api/v1/admin/*</url-pattern>
      <url-pattern>/admin/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>viewer</role-name>
      <role-name>support</role-name>
      <role-name>finance</role-name>
      <role-name>ops</role-name>
    </auth-constraint>
  </security-constraint>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>login</web-resource-name>
      <url-pattern>/admin/login.xhtml</url-pattern>
    </web-resource-collection>
  </security-constraint>
  <security-role>
    <role-name>viewer</role-name>
  </security-role>
  <security-role>
    <role-name>support</role-name>
  </security-role>
  <security-role>
    <role-name>finance</role-name>
  </security-role>
  <security-role>
    <role-name>payments-in</role-name>
  </security-role>
  <security-role>
    <role-name>ops</role-name>
  </security-role>
  <security-role>
    <role-name>orders</role-name>
  </security-role>
  <security-role>
    <role-name>payments</role-name>
  </security-role>
  <security-role>
    <role-name>catalogue</role-name>
  </security-role>

  <!-- the console; extensions alone, so that nothing of the API or the health checks passes it -->
  <servlet>
    <servlet-name>faces</servlet-name>
    <servlet-class>jakarta.faces.webapp.FacesServlet</servlet-class>
    <load-on-startup>1</load-on-startup>
    <!-- for files of products: 100 MB, and the other fields of the form -->
    <multipart-config>
      <max-file-size>104857600</max-file-size>
      <max-request-size>105906176</max-request-size>
      <file-size-threshold>65536</file-size-threshold>
    </multipart-config>
  </servlet>
  <servlet-mapping>
    <servlet-name>faces</servlet-name>
    <url-pattern>*.xhtml</url-pattern>
  </servlet-mapping>
  <session-config>
    <session-timeout>15</session-timeout>
    <cookie-config>
      <name>justonce-console</name>
      <http-only>true</http-only>
      <attribute>
        <attribute-name>SameSite</attribute-name>
        <attribute-value>Strict</attribute-value>
      </attribute>
    </cookie-config>
    <tracking-mode>COOKIE</tracking-mode>
  </session-config>
  <welcome-file-list>
    <welcome-file>index.xhtml</welcome-file>
  </welcome-file-list>
  <context-param>
    <param-name>jakarta.faces.PROJECT_STAGE</param-name>
    <param-value>Production</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.FACELETS_SKIP_COMMENTS</param-name>
    <param-value>true</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.INTERPRET_EMPTY_STRING_SUBMITTED_VALUES_AS_NULL</param-name>
    <param-value>true</param-value>
  </context-param>
  <context-param>
    <param-name>jakarta.faces.FACELETS_LIBRARIES</param-name>
    <param-value>/WEB-INF/console/parts.taglib.xml</param-value>
  </context-param>
  <!-- a page is whole before it leaves, or else fails as a whole -->
  <context-param>
    <param-name>jakarta.faces.FACELETS_BUFFER_SIZE</param-name>
    <param-value>262144</param-value>
  </context-param>
  <!-- the pages bring their own colours, for light and dark -->
  <context-param>
    <param-name>primefaces.THEME</param-name>
    <param-value>none</param-value>
  </context-param>
  <context-param>
    <param-name>primefaces.CSP</param-name>
    <param-value>true</param-value>
  </context-param>
  <!-- script-src last: the library appends its nonce to the end -->
  <context-param>
    <param-name>primefaces.CSP_POLICY</param-name>
    <param-value>default-src 'none'; img-src 'self' data:; font-src 'self' data:; style-src 'self' 'unsafe-inline'; connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'; script-src 'self'</param-value>
  </context-param>

  <!-- for the gateway on Open Liberty; the filter does it for all other paths -->
  <context-param>
    <param-name>SKIP_ENCODED_CHAR_VERIFICATION</param-name>
    <param-value>true</param-value>
  </context-param>

  <!-- the servlet filters, in their order; annotated ones follow. First, since any other filter may read or write -->
  <filter>
    <filter-name>transfer</filter-name>
    <filter-class>org.justonce.node.transfer.TransferFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>transfer</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <!-- before the rest, so that nothing is done for unknown callers -->
  <filter>
    <filter-name>entry</filter-name>
    <filter-class>org.justonce.entry.EntryFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>entry</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
  <!-- before all that ask for a parameter -->
  <filter>
    <filter-name>form</filter-name>
    <filter-class>org.justonce.platform.FormFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>form</filter-name>
    <url-pattern>/api/*</url-pattern>
    <url-pattern>/admin/*</url-pattern>
    <url-pattern>/jakarta.faces.resource/*</url-pattern>
  </filter-mapping>
  <!-- gives log lines their context, also those of the error page -->
  <filter>
    <filter-name>context</filter-name>
    <filter-class>org.justonce.platform.RequestContextFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>context</filter-name>
    <url-pattern>/*</url-pattern>
    <dispatcher>REQUEST</dispatcher>
    <dispatcher>ERROR</dispatcher>
  </filter-mapping>
  <filter>
    <filter-name>flood</filter-name>
    <filter-class>org.justonce.idempotency.admission.FloodFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>flood</filter-name>
    <url-pattern>/api/*</url-pattern>
  </filter-mapping>

  <!-- not for 401: its body would be appended to the one that the authentication has written -->
  <error-page>
    <error-code>400</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>403</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>404</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>405</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>406</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>413</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>415</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>500</error-code>
    <location>/error</location>
  </error-page>
  <error-page>
    <error-code>501</error-code>
    <location>/error</location>
  </error-page>

  <resource-ref>
    <res-ref-name>jdbc/justonce</res-ref-name>
    <res-type>javax.sql.DataSource</res-type>
    <res-auth>Container</res-auth>
    <!-- for what works without JPA: a shared connection would stay with a request until a slow client has its answer -->
    <res-sharing-scope>Unshareable</res-sharing-scope>
  </resource-ref>
  <resource-ref>
    <res-ref-name>jms/justonce</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <res-auth>Container</res-auth>
    <!-- a shared connection would stay with a thread of the relay for as long as that lives, also when its broker has died -->
    <res-sharing-scope>Unshareable</res-sharing-scope>
  </resource-ref>
</web-app>
