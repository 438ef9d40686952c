package org.example.stock.jms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.example.stock.Items;

/** Adds an item for each scan, after as many failed attempts as the scan asks for. */
@ApplicationScoped
public class Tracking {

  public static class UnknownParcelException extends Exception {}

  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

  @Inject private Items items;

  /** The second attempt fails with a checked exception, and the others with an Error. */
  public void register(Scan scan) throws UnknownParcelException {
    int attempt = attempts.merge(scan.parcel(), 1, Integer::sum);
    items.add(scan.parcel(), UUID.randomUUID().toString());
    if (attempt <= scan.failures()) {
      if (attempt == 2) {
        throw new UnknownParcelException();
      }
      throw new NoClassDefFoundError("No scanner for " + scan.parcel());
    }
  }
}
