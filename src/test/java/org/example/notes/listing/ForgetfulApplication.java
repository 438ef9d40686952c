package org.example.notes.listing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.example.notes.NoteResource;
import org.justonce.idempotency.ResponseRecorder;

/**
 * A misconfigured application: it lists an idempotent resource and turns off provider discovery,
 * but of the idempotency library's providers it lists only the one that records responses.
 */
@ApplicationPath("listed")
public class ForgetfulApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(NoteResource.class, ResponseRecorder.class);
  }

  @Override
  public Map<String, Object> getProperties() {
    return Map.of("jakarta.ws.rs.loadServices", "false");
  }
}
