<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <servlet><servlet-name>faces</servlet-name><servlet-class>jakarta.faces.webapp.FacesServlet</servlet-class></servlet>
  <servlet-mapping><servlet-name>faces</servlet-name><url-pattern>*.xhtml</url-pattern></servlet-mapping>
  <resource-ref>
    <res-ref-name>jms/justonce</res-ref-name>
    <res-type>jakarta.jms.ConnectionFactory</res-type>
    <res-sharing-scope>Unshareable</res-sharing-scope>
    <lookup-name>java:comp/DefaultJMSConnectionFactory</lookup-name>
  </resource-ref>
</web-app>
