package org.justonce.idempotency.administration;

import java.time.Instant;
import java.util.List;

/**
 * Which records are looked for: those that meet all that is not null.
 *
 * @param tenants one of them; empty finds nothing
 * @param key 1 to 255 characters; looked up by an index only together with tenants
 * @param createdAfter exclusive
 * @param createdBefore exclusive
 */
public record RecordFilter(
    List<String> tenants,
    String key,
    StoredRecord.State state,
    Instant createdAfter,
    Instant createdBefore) {}
