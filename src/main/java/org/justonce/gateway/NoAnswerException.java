package org.justonce.gateway;

import java.util.Optional;
import org.justonce.idempotency.StoredAnswer;

/** A service gave no whole answer. */
final class NoAnswerException extends Exception {

  private static final long serialVersionUID = 1L;

  /** How far the request came. */
  enum Kind {
    /** No byte of it was sent. */
    UNREACHABLE,
    /** The connection broke. */
    BROKEN,
    /** The route's timeout is over. */
    TIMEOUT,
    /** The answer's body is larger than the limit. */
    TOO_LARGE
  }

  private final Kind kind;
  private final transient StoredAnswer head;

  /** With the status and the headers that came before the failure; null if none did. */
  NoAnswerException(Kind kind, StoredAnswer head, Exception cause) {
    super(kind + ": " + cause, cause);
    this.kind = kind;
    this.head = head;
  }

  Kind kind() {
    return kind;
  }

  /** The answer without its body, if so much came. */
  Optional<StoredAnswer> head() {
    return Optional.ofNullable(head);
  }
}
