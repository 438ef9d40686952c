package org.example.shop;

import jakarta.annotation.Priority;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.justonce.client.JustonceClient;
import org.justonce.client.JustonceFilter;

/** A {@link JustonceFilter} that retries for up to two minutes and counts its retries. */
@Priority(Integer.MAX_VALUE)
public class PatientFilter extends JustonceFilter {

  static final LongAdder RETRIES = new LongAdder();

  private static final JustonceClient CLIENT =
      JustonceClient.builder()
          .deadline(Duration.ofMinutes(2))
          .onRetry(soFar -> RETRIES.increment())
          .build();

  public PatientFilter() {
    super(CLIENT);
  }
}
