<?xml version="1.0" encoding="UTF-8"?>
<faces-config xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <application>
    <action-listener>org.justonce.console.FormGuard</action-listener>
    <view-handler>org.justonce.console.page.PortableLinkViewHandler</view-handler>
  </application>
</faces-config>
