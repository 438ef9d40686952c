<?xml version="1.0" encoding="UTF-8"?>
<server>
  <featureManager>
    <feature>mpTelemetry-2.1</feature>
  </featureManager>
</server>
