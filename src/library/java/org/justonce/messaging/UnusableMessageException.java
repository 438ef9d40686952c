package org.justonce.messaging;

/** A message has no id that can be used, or no text: it ends in the dead letter queue. */
public class UnusableMessageException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param reason for an operator
   */
  public UnusableMessageException(String reason) {
    super(reason);
  }
}
