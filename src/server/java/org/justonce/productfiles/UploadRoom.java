package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiClient;
import org.justonce.security.CurrentCaller;

/**
 * Limits the uploaded files on this node's disk: those that wait to be read, and those that console
 * sessions keep. No owner may hold more room than stays free, so the first gets half of it at most,
 * the second a quarter, and so on.
 */
@ApplicationScoped
public class UploadRoom {

  private static final long ROOM_BYTES = 2_000L << 20;

  /** Each file counts as this large at least, which also limits the number of files. */
  private static final long MIN_FILE_BYTES = 1 << 20;

  private record Reservation(String importId, String owner, long bytes) {}

  private final Map<Path, Reservation> reservations = new HashMap<>();

  /**
   * Reserves room for a file until {@link #release}. Its owner is the current caller's tenant, or
   * else the uploader.
   *
   * @param importId the import that will read the file; null for a file that a session keeps
   * @throws ProblemException 503 {@code overloaded}
   */
  public synchronized void reserve(Path file, String importId, String uploader, long sizeBytes) {
    String owner = CurrentCaller.find().map(ApiClient::tenant).orElse(uploader);
    long bytes = Math.max(sizeBytes, MIN_FILE_BYTES);
    long own = bytes;
    long free = ROOM_BYTES - bytes;
    for (Reservation other : reservations.values()) {
      own += other.owner().equals(owner) ? other.bytes() : 0;
      free -= other.bytes();
    }
    if (own > free) {
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED,
          "The server holds too many uploaded files. Send this one again later.");
    }
    reservations.put(file, new Reservation(importId, owner, bytes));
  }

  public synchronized void release(Path file) {
    reservations.remove(file);
  }

  /** The imports whose files wait to be read. */
  synchronized List<String> importIds() {
    return reservations.values().stream()
        .map(Reservation::importId)
        .filter(Objects::nonNull)
        .toList();
  }
}
