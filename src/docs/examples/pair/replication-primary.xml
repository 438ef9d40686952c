<?xml version="1.0" encoding="UTF-8"?>
<!-- etc/ha-policy.xml of the primary, if each broker has its own data folder. ZooKeeper lets only one of them be active -->
<ha-policy xmlns="urn:activemq:core">
  <replication>
    <primary>
      <manager>
        <properties>
          <property key="connect-string" value="${pair.zookeeper}"/>
        </properties>
      </manager>
    </primary>
  </replication>
</ha-policy>
