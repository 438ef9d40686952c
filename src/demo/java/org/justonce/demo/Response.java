package org.justonce.demo;

import jakarta.json.JsonObject;
import java.util.List;
import org.justonce.demo.web.Jsons;

/** A successful HTTP response or JMS reply. A replay has {@code Idempotent-Replayed} set. */
record Response(int status, boolean isReplay, String text) {

  JsonObject json() {
    return Jsons.parse(text);
  }

  String id() {
    return json().getString("id");
  }

  List<JsonObject> items() {
    return Jsons.objects(json(), "items");
  }

  /** Tells a new effect (201) from a duplicate by idempotency key (API) or reference (DOMAIN). */
  Disposition disposition() {
    if (isReplay) {
      return Disposition.API;
    }
    return status == 200 ? Disposition.DOMAIN : Disposition.EFFECT;
  }
}
