package org.justonce.demo;

/** What the server says of one request or message: it took effect, or this layer stopped it. */
enum Fate {
  EFFECT("took effect"),
  API("API"),
  DOMAIN("domain"),
  MESSAGE("message");

  final String label;

  Fate(String label) {
    this.label = label;
  }
}
