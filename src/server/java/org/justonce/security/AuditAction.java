package org.justonce.security;

/** The operator actions that the audit log records. */
public enum AuditAction {
  /** The fail-fast switch was set to reject all idempotency-protected requests. */
  FAIL_FAST_CLOSED,
  /** The fail-fast switch was reset, so that these requests are served again. */
  FAIL_FAST_AUTOMATIC,
  ORDER_MARKED_PAID,
  PAYMENT_APPLIED,
  PAYMENT_REFUNDED,
  PAYMENT_DISMISSED,
  DEAD_LETTER_REDRIVEN,
  DEAD_LETTERS_REDRIVEN,
  DEAD_LETTER_DISCARDED,
  /** The recorded failure of a JMS message was acknowledged. */
  FAILURE_ACKNOWLEDGED,
  OUTBOX_EVENT_RETRIED,
  /** An unsent event was set aside, so that it is no longer retried. */
  OUTBOX_EVENT_PARKED,
  /** The claim on an idempotency key was released. */
  KEY_RELEASED,
  /** An idempotency record was expired early. */
  RECORD_EXPIRED,
  API_KEY_CREATED,
  API_KEY_ROTATED,
  API_KEY_REVOKED,
  ENDPOINT_ENABLED,
  ENDPOINT_DISABLED,
  EVENTS_RESENT,
  LOGGED_IN,
  LOGIN_FAILED,
  LOGGED_OUT,
  ORDER_REFUNDED,
  REFUND_RESOLVED,
  PAYMENT_ATTEMPT_ENDED,
  /** One order was reconciled with its payment providers. */
  PROVIDER_ASKED,
  /** An immediate poll of a payment provider was requested. */
  PROVIDER_CHECKED,
  METADATA_ERASED,
  APPROVAL_REQUESTED,
  APPROVAL_GRANTED,
  APPROVAL_REJECTED,
  PRODUCT_SAVED,
  PRODUCT_WITHDRAWN,
  STOCK_MOVED,
  PRODUCTS_IMPORTED,
  RECOVERY_CHECKED,
  ORDER_CANCELLED,
  PAYMENT_CAPTURED,
  PAYMENT_SPLIT,
  PAYMENT_MOVED,
  PAYMENTS_MERGED,
  PAYMENT_RECORDED,
  ORDER_WRITTEN_OFF,
  REVERSAL_ASSIGNED
}
