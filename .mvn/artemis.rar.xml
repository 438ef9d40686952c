<?xml version="1.0" encoding="UTF-8"?>
<!-- The resource adapter as a loose archive, since liberty:run builds no jar. -->
<archive>
  <dir sourceOnDisk="${server.config.dir}/artemis-rar" targetInArchive="/"/>
  <archive targetInArchive="/adapter.jar">
    <dir sourceOnDisk="${adapter.classes}/org/justonce/adapter" targetInArchive="/org/justonce/adapter"/>
  </archive>
</archive>
