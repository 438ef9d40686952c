<?xml version="1.0" encoding="UTF-8"?>
<module xmlns="urn:jboss:module:1.9" name="org.justonce.postgresql">
  <resources>
    <resource-root path="postgresql.jar"/>
    <resource-root path="postgresql-sockets.jar"/>
  </resources>
  <dependencies>
    <module name="java.se"/>
  </dependencies>
</module>
