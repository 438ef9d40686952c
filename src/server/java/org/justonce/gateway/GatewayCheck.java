package org.justonce.gateway;

import java.util.List;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;

/** Checks the gateway's settings, without calling Redis or the services behind it. */
public final class GatewayCheck implements Check {

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    if (report.requireValid("gateway", "GATEWAY_|HTTP_MAX_REQUEST_BYTES")) {
      report.test(
          "gateway",
          () -> {
            List<Route> routes =
                GatewaySettings.read(settings.variables().keySet(), settings::find).routes();
            return routes.isEmpty() ? "off" : "routes " + routes.stream().map(Route::name).toList();
          });
    }
  }
}
