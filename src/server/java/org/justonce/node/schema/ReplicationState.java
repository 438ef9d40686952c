package org.justonce.node.schema;

import java.util.Locale;

/** The state of the database's standbys, as reported by health checks, metrics and the log. */
enum ReplicationState {
  /** The database does not respond. */
  UNKNOWN,
  /** No standby is connected, and none is required. */
  NONE,
  /** Commits are confirmed before a standby has them. */
  ASYNCHRONOUS,
  /** The standbys are asynchronous, but a setting says that none of them is ever promoted. */
  READ_REPLICAS,
  /** Commits are confirmed once a standby has them. */
  SYNCHRONOUS,
  /** No commit is confirmed, because the standby that must have it is not there. */
  WAITING_FOR_STANDBY;

  String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
