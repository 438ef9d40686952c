<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-app_6_0.xsd" version="6.0">
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>box-office</web-resource-name>
      <url-pattern>/box-office/*</url-pattern>
    </web-resource-collection>
    <auth-constraint>
      <role-name>**</role-name>
    </auth-constraint>
  </security-constraint>

  <persistence-context-ref>
    <persistence-context-ref-name>justonce/EntityManager</persistence-context-ref-name>
    <persistence-unit-name>tickets</persistence-unit-name>
  </persistence-context-ref>

  <filter>
    <filter-name>context</filter-name>
    <filter-class>org.justonce.platform.RequestContextFilter</filter-class>
    <async-supported>true</async-supported>
  </filter>
  <filter-mapping>
    <filter-name>context</filter-name>
    <url-pattern>/*</url-pattern>
  </filter-mapping>
</web-app>
