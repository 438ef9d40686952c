<?xml version="1.0" encoding="UTF-8"?>
<!-- etc/ha-policy.xml of the primary, if both brokers have the same data folder -->
<ha-policy xmlns="urn:activemq:core">
  <shared-store>
    <primary>
      <failover-on-shutdown>true</failover-on-shutdown>
    </primary>
  </shared-store>
</ha-policy>
