package org.justonce.demo;

/**
 * Whether a request or message took effect, or which layer stopped it as a duplicate: API (by
 * idempotency key), DOMAIN (by business reference) or MESSAGE (by message id).
 */
enum Disposition {
  EFFECT("took effect"),
  API("API"),
  DOMAIN("domain"),
  MESSAGE("message");

  final String label;

  Disposition(String label) {
    this.label = label;
  }
}
