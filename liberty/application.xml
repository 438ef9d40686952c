<?xml version="1.0" encoding="UTF-8"?>
<server>
  <!-- the ports stay closed until the application has started or failed: a migration may take any time. See also plugin-cfg.xml -->
  <applicationManager startTimeout="3650d"/>

  <webApplication id="justonce" name="justonce" location="justonce.war" contextRoot="/"/>
</server>
