<?xml version="1.0" encoding="UTF-8"?>
<jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
  <deployment>
    <dependencies>
      <!-- the gateway's HTTP client needs this part of the JDK, which WildFly hides -->
      <module name="jdk.net"/>
    </dependencies>
  </deployment>
</jboss-deployment-structure>
