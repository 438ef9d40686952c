package org.example.notes.listing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.example.notes.NoteResource;

/**
 * A misconfigured application: it lists an idempotent resource and turns off provider discovery,
 * but lists no provider of the idempotency library.
 */
@ApplicationPath("listed")
public class ForgetfulApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(NoteResource.class);
  }

  @Override
  public Map<String, Object> getProperties() {
    return Map.of("jakarta.ws.rs.loadServices", "false");
  }
}
