<?xml version="1.0" encoding="UTF-8"?>
<!-- Open Liberty reads this file by its name, and responds with 503 on these paths while no application serves them.
     Without it they would get 404, which shops and payment providers take as final. -->
<Config>
  <UriGroup Name="justonce">
    <Uri Name="/*"/>
  </UriGroup>
  <Route UriGroup="justonce" VirtualHostGroup="default_host"/>
</Config>
