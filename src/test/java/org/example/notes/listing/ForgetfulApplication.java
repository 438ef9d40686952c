package org.example.notes.listing;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.example.notes.NoteResource;
import org.justonce.idempotency.AnswerRecorder;

/**
 * A misconfigured application: it lists an idempotent resource but only one of the library's
 * providers, and turns off provider discovery.
 */
@ApplicationPath("listed")
public class ForgetfulApplication extends Application {

  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(NoteResource.class, AnswerRecorder.class);
  }

  @Override
  public Map<String, Object> getProperties() {
    return Map.of("jakarta.ws.rs.loadServices", "false");
  }
}
