package org.justonce.application.http;

import jakarta.enterprise.context.Dependent;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;

/** The root of all resources: even an unknown path below it answers with a problem. */
@ApplicationPath("/api")
@Dependent
public class RestApplication extends Application {

  /**
   * Jersey would put the caller's word for the host into each {@code Location}, and so into stored
   * answers.
   */
  @Override
  public Map<String, Object> getProperties() {
    return Map.of(
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
