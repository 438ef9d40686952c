package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.gateway.RedisDurability.Write;
import org.justonce.idempotency.DownstreamKey;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.claim.IdempotencyStore.ClaimResult;
import org.justonce.idempotency.claim.KeyClaim;
import org.justonce.idempotency.key.Fingerprint;
import org.justonce.idempotency.replay.StoredResponse;

/**
 * Stores the gateway's idempotency records in Redis. Each idempotency key has up to three expiring
 * Redis keys: the record (request hash, owner, response), the lease, and a tombstone that rejects
 * late retries. Each operation is one atomic, idempotent Lua script.
 *
 * <p>When out of memory, Redis rejects a script only if its first write needs memory. A claim
 * therefore begins with SET and is rejected, while the other scripts begin with DEL or PEXPIRE, so
 * that a service's response can still be stored.
 */
final class RedisStore implements GatewayStore {

  /**
   * Lua helpers that precede each script. {@code call} adds the command's name to errors. ARGV[2]
   * lists a request's hashes, of which any identifies a retry, and the first is stored. A record of
   * the second preview has its hash in the field {@code fingerprint}.
   */
  private static final String PRELUDE =
      """
      local function call(command, ...)
        local result = redis.pcall(command, ...)
        if type(result) == 'table' and result.err then error({err = result.err .. ' (' .. command .. ')'}) end
        return result
      end
      local function record(...)
        local r = call('HMGET', KEYS[1], 'content', 'fingerprint', ...)
        local first = table.remove(r, 1)
        r[1] = first or r[1]
        return r
      end
      local content = (ARGV[2] or ''):match('^%S+')
      """;

  /** ARGV: owner, fingerprint, lease, retention, whether to take over, whether tombstones apply. */
  private static final byte[] CLAIM =
      script(
          """
          local r = record('owner', 'status', 'headers', 'body')
          if r[3] then return {'completed', r[1], r[3], r[4], r[5], call('PTTL', KEYS[1])} end
          if r[2] == ARGV[1] then
            call('PEXPIRE', KEYS[2], ARGV[3])
            return {'claimed'}
          end
          if r[1] then
            if not ARGV[2]:find(r[1], 1, true) or call('EXISTS', KEYS[2]) == 1 then return {'running', r[1]} end
            if ARGV[5] == 'false' then return {'abandoned'} end
          elseif ARGV[6] == 'true' and call('EXISTS', KEYS[3]) == 1 then
            return {'expired'}
          end
          if not call('SET', KEYS[2], ARGV[1], 'NX', 'PX', ARGV[3]) then return {'running', content} end
          call('HSET', KEYS[1], 'content', content, 'owner', ARGV[1])
          call('PEXPIRE', KEYS[1], ARGV[4])
          return {'claimed'}""");

  private static final byte[] FIND =
      script(
          """
          local r = record('status', 'headers', 'body')
          if r[2] then return {'completed', r[1], r[2], r[3], r[4], call('PTTL', KEYS[1])} end
          return {'absent'}""");

  /**
   * ARGV: owner, fingerprint, retention, tombstone TTL or 0, status, headers, body. Recreates a
   * record that Redis has lost. The record keeps its owner, so that the owner can repeat a write
   * that no replica confirmed.
   */
  private static final byte[] COMPLETE =
      script(
          """
          local owner = call('HGET', KEYS[1], 'owner')
          if owner and owner ~= ARGV[1] then return {'lost'} end
          call('DEL', KEYS[2])
          call('HSET', KEYS[1], 'owner', ARGV[1], 'content', content,
            'status', ARGV[5], 'headers', ARGV[6], 'body', ARGV[7])
          call('PEXPIRE', KEYS[1], ARGV[3])
          if ARGV[4] ~= '0' then call('SET', KEYS[3], '', 'PX', ARGV[4]) end
          return {'stored'}""");

  /** ARGV: owner. */
  private static final byte[] RELEASE =
      script(
          """
          local r = call('HMGET', KEYS[1], 'owner', 'status')
          if r[1] == ARGV[1] and not r[2] then call('DEL', KEYS[1], KEYS[2]) end
          return {'released'}""");

  /** ARGV: owner, fingerprint, lease, retention. Recreates a record that Redis has lost. */
  private static final byte[] RENEW =
      script(
          """
          local r = call('HMGET', KEYS[1], 'owner', 'status')
          if r[2] or r[1] and r[1] ~= ARGV[1] then return {'lost'} end
          call('DEL', KEYS[2])
          if ARGV[3] ~= '0' then call('SET', KEYS[2], ARGV[1], 'PX', ARGV[3]) end
          call('HSET', KEYS[1], 'content', content, 'owner', ARGV[1])
          call('PEXPIRE', KEYS[1], ARGV[4])
          return {'held'}""");

  private final Redis redis;
  private final Optional<Duration> tombstoneLifetime;

  /** An empty lifetime disables tombstones. */
  RedisStore(RedisSettings settings, Optional<Duration> tombstoneLifetime) {
    this.redis = new Redis(settings);
    this.tombstoneLifetime = tombstoneLifetime;
  }

  /** Takes back a claim that Redis could forget, so that its retry does not seem to have run. */
  @Override
  public ClaimResult claim(KeyClaim claim) {
    try {
      return claimDurably(claim);
    } catch (UnconfirmedWriteException e) {
      if (claim.takesOver()) {
        renew(claim.ending());
      } else {
        release(claim);
      }
      throw e;
    }
  }

  private ClaimResult claimDurably(KeyClaim claim) {
    List<?> result =
        run(
            CLAIM,
            claim.id(),
            claim.owner(),
            hashes(claim),
            claim.lease().toMillis(),
            pendingRecordTtlMs(claim),
            claim.takesOver(),
            tombstoneLifetime.isPresent());
    return switch (text(result, 0)) {
      case "claimed" -> new ClaimResult.Claimed();
      case "completed" -> completed(result);
      case "abandoned" -> new ClaimResult.Abandoned();
      case "expired" -> new ClaimResult.Expired();
      default -> new ClaimResult.Running(!claim.fingerprint().values().contains(text(result, 1)));
    };
  }

  private static String hashes(KeyClaim claim) {
    return String.join(" ", claim.fingerprint().values());
  }

  /** A record must last as long as its lease, even if the retention is shorter. */
  private long pendingRecordTtlMs(KeyClaim claim) {
    Duration retention = claim.retention().plus(tombstoneLifetime.orElse(Duration.ZERO));
    return Math.max(retention.toMillis(), claim.lease().toMillis());
  }

  @Override
  public Optional<ClaimResult.Completed> find(RecordId key) {
    return Optional.of(run(FIND, key))
        .filter(result -> text(result, 0).equals("completed"))
        .map(RedisStore::completed);
  }

  @Override
  public boolean complete(KeyClaim claim, StoredResponse response) {
    List<?> result =
        run(
            COMPLETE,
            claim.id(),
            claim.owner(),
            hashes(claim),
            claim.retention().toMillis(),
            tombstoneLifetime.map(claim.retention()::plus).orElse(Duration.ZERO).toMillis(),
            response.status(),
            response.headersAsText(),
            response.body());
    return text(result, 0).equals("stored");
  }

  @Override
  public void release(KeyClaim claim) {
    run(RELEASE, claim.id(), claim.owner());
  }

  /** In a cluster, continues after a failure, so that leases on healthy servers are renewed. */
  @Override
  public List<KeyClaim> renew(Collection<KeyClaim> claims) {
    List<KeyClaim> lostClaims = new ArrayList<>();
    StoreDownException failure = null;
    for (KeyClaim claim : claims) {
      try {
        if (!renew(claim)) {
          lostClaims.add(claim);
        }
      } catch (StoreDownException e) {
        failure = e;
        if (!redis.isCluster()) {
          break;
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
    return lostClaims;
  }

  private boolean renew(KeyClaim claim) {
    long leaseMs = claim.lease().toMillis();
    List<?> result =
        run(RENEW, claim.id(), claim.owner(), hashes(claim), leaseMs, pendingRecordTtlMs(claim));
    return text(result, 0).equals("held");
  }

  private static ClaimResult.Completed completed(List<?> result) {
    return new ClaimResult.Completed(
        new Fingerprint(text(result, 1)),
        new StoredResponse(
            Integer.parseInt(text(result, 2)),
            StoredResponse.headersFromText(text(result, 3)),
            (byte[]) result.get(4)),
        Duration.ofMillis((Long) result.get(5)));
  }

  /** The braces keep the three keys in one slot of a cluster. */
  private List<?> run(byte[] script, RecordId key, Object... arguments) {
    String name = "justonce:{" + DownstreamKey.of(key) + "}:";
    return (List<?>)
        redis.run(
            script,
            Stream.of("record", "lease", "tombstone").map(part -> bytes(name + part)).toList(),
            Stream.of(arguments).map(RedisStore::bytes).toList(),
            RedisStore::writeOf);
  }

  private static Write writeOf(Object result) {
    return switch (text((List<?>) result, 0)) {
      case "claimed" -> Write.CLAIM;
      case "stored" -> Write.RESPONSE;
      default -> Write.NONE;
    };
  }

  private static byte[] script(String text) {
    return bytes(PRELUDE + text);
  }

  private static byte[] bytes(Object value) {
    return value instanceof byte[] bytes ? bytes : value.toString().getBytes(UTF_8);
  }

  private static String text(List<?> result, int index) {
    return new String((byte[]) result.get(index), UTF_8);
  }

  @Override
  public Optional<String> fault() {
    return redis.fault();
  }

  @Override
  public void close() {
    redis.close();
  }
}
