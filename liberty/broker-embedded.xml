<?xml version="1.0" encoding="UTF-8"?>
<server>
  <include location="artemis.xml"/>

  <!-- the broker lives in this server: the application starts it under the data folder -->
  <variable name="justonce.data.dir" defaultValue="${server.output.dir}/data"/>

  <!-- the broker's audit would note each message with whatever its sender has written -->
  <logging traceSpecification="*=info:org.apache.activemq.audit.*=off"/>

  <variable name="adapter.location" defaultValue="${server.config.dir}/artemis-rar"/>
  <resourceAdapter id="artemis" location="${adapter.location}">
    <classloader commonLibraryRef="global"/>
    <properties.artemis ConnectorClassName="org.apache.activemq.artemis.core.remoting.impl.invm.InVMConnectorFactory"
                        ConnectionParameters="server-id=0"
                        UserName="${justonce.broker.user}" Password="${justonce.broker.password}"/>
  </resourceAdapter>
</server>
