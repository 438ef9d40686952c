package org.justonce.demo;

/** What became of a request or message: it took effect, or a layer stopped it as a duplicate. */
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
