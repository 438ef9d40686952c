package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.platform.ProblemException;

/**
 * Limits the uploaded files that wait on this node's disk. No owner may hold more room than stays
 * free, so the first gets half of it at most, the second a quarter, and so on.
 */
@ApplicationScoped
class UnreadFiles {

  private static final long ROOM_BYTES = 2_000L << 20;

  /** Each file counts as this large at least, which also limits the number of files. */
  private static final long MIN_FILE_BYTES = 1 << 20;

  private record Reservation(String owner, long bytes) {}

  private final Map<String, Reservation> reservationsByImportId = new HashMap<>();

  /**
   * Reserves room for a file until {@link #release}.
   *
   * @param owner the uploader's tenant, or else their name
   * @throws ProblemException 503 {@code overloaded}
   */
  synchronized void reserve(String importId, String owner, long sizeBytes) {
    long bytes = Math.max(sizeBytes, MIN_FILE_BYTES);
    long own = bytes;
    long free = ROOM_BYTES - bytes;
    for (Reservation other : reservationsByImportId.values()) {
      own += other.owner().equals(owner) ? other.bytes() : 0;
      free -= other.bytes();
    }
    if (own > free) {
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED,
          "Too many files are waiting to be read. Send this one again later.");
    }
    reservationsByImportId.put(importId, new Reservation(owner, bytes));
  }

  synchronized void release(String importId) {
    reservationsByImportId.remove(importId);
  }

  synchronized List<String> importIds() {
    return List.copyOf(reservationsByImportId.keySet());
  }
}
