package org.justonce.messaging.inbox;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.OutcomeCatalog;

/** What the message layer makes of a delivery. */
public enum MessageOutcome implements Outcome {
  /** It took effect. */
  PROCESSED,
  /** Its message had taken effect before. */
  DUPLICATE,
  /** It was rolled back; it is delivered again, or dead. */
  FAILED,
  /** Its id had come with another body: of the failed ones, a fault of its sender. */
  ID_REUSED;

  @Override
  public String layer() {
    return "message";
  }

  @Override
  public boolean isRepeat() {
    return this == DUPLICATE;
  }

  /** All of them. */
  @ApplicationScoped
  static class Catalog implements OutcomeCatalog {

    @Override
    public List<MessageOutcome> outcomes() {
      return List.of(values());
    }
  }
}
