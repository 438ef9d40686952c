package org.example.stock.odd;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.example.stock.web.EjbResource;
import org.example.stock.web.FrontResource;
import org.example.stock.web.ItemResource;

/**
 * An application that lists only its own classes and turns off provider discovery, so the server
 * does not add the idempotency library's filters.
 */
@ApplicationPath("api")
public class DeafApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(ItemResource.class, EjbResource.class, FrontResource.class);
  }

  @Override
  public Map<String, Object> getProperties() {
    return Map.of("jakarta.ws.rs.loadServices", false);
  }
}
