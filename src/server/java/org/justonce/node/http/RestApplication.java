package org.justonce.node.http;

import jakarta.enterprise.context.Dependent;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;

/** The JAX-RS application. Even an unknown path below its root gets a problem response. */
@ApplicationPath("/api")
@Dependent
public class RestApplication extends Application {

  /**
   * Keeps {@code Location} headers relative. Jersey would add the host that the caller sent, which
   * would then be part of stored responses.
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
