package org.justonce.demo.provider;

import java.util.Locale;
import org.justonce.demo.web.HttpError;

/** How often the provider delivers a webhook. */
enum WebhookMode {
  ONCE(1, "Deliver it once"),
  TWICE(2, "Deliver it twice"),
  NEVER(0, "Do not deliver it");

  final int deliveries;
  final String label;

  WebhookMode(int deliveries, String label) {
    this.deliveries = deliveries;
    this.label = label;
  }

  /** Throws an {@link HttpError} 400 unless the text is the {@link #formValue} of a mode. */
  static WebhookMode parse(String text) {
    for (WebhookMode mode : values()) {
      if (mode.formValue().equals(text)) {
        return mode;
      }
    }
    throw new HttpError(400, "webhook must be once, twice or never.");
  }

  String formValue() {
    return name().toLowerCase(Locale.ROOT);
  }
}
