package org.justonce.demo.provider;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.justonce.demo.web.Jsons;

/** A change of a payment, and the deliveries of its webhook. The payment's lock guards it. */
final class Event {

  private final String id;
  private final JsonObject body;
  private final List<String> responses = new ArrayList<>();
  private int deliveriesDue;
  private Optional<String> lastFailure = Optional.empty();

  Event(String id, JsonObject body, int deliveriesDue) {
    this.id = id;
    this.body = body;
    this.deliveriesDue = deliveriesDue;
  }

  static Event fromJson(JsonObject json) {
    Event event =
        new Event(json.getString("id"), json.getJsonObject("body"), json.getInt("deliveriesDue"));
    event.responses.addAll(json.getJsonArray("responses").getValuesAs(JsonString::getString));
    return event;
  }

  JsonObject toJson() {
    return Jsons.object()
        .add("id", id)
        .add("body", body)
        .add("deliveriesDue", deliveriesDue)
        .add("responses", Jsons.array(responses))
        .build();
  }

  /** The {@code webhook-id}, which is the same in every delivery. */
  String id() {
    return id;
  }

  JsonObject body() {
    return body;
  }

  String type() {
    return body.getString("type");
  }

  JsonObject data() {
    return body.getJsonObject("data");
  }

  long amountMinor() {
    return Jsons.number(data(), "amountMinor");
  }

  boolean isDeliveryDue() {
    return deliveriesDue > 0;
  }

  void addDeliveries(int count) {
    deliveriesDue += count;
  }

  void recordDelivery(String response) {
    responses.add(response);
    deliveriesDue--;
    lastFailure = Optional.empty();
  }

  void recordFailure(String failure) {
    lastFailure = Optional.of(failure);
  }

  int deliveryCount() {
    return responses.size();
  }

  /**
   * Returns a line for each delivery after the first {@code skipped}, or says why there is none.
   */
  List<String> describeDeliveries(int skipped) {
    List<String> lines = new ArrayList<>(responses.subList(skipped, responses.size()));
    if (isDeliveryDue()) {
      lines.add(
          lastFailure
              .map(failure -> "The webhook has failed, and will be retried: " + failure)
              .orElse("The webhook is about to be sent."));
    }
    return lines.isEmpty() ? List.of("No webhook was sent.") : lines;
  }
}
