<?xml version="1.0" encoding="UTF-8"?>
<!-- etc/ha-policy.xml of the backup, if both brokers have the same data folder -->
<ha-policy xmlns="urn:activemq:core">
  <shared-store>
    <backup>
      <failover-on-shutdown>true</failover-on-shutdown>
    </backup>
  </shared-store>
</ha-policy>
