<?xml version="1.0" encoding="UTF-8"?>
<payara-web-app>
  <!-- Payara's own check of @RolesAllowed does not see the example's logins, which only Jakarta REST knows -->
  <jaxrs-roles-allowed-enabled>false</jaxrs-roles-allowed-enabled>
</payara-web-app>
