package org.justonce.endpoint;

import java.util.List;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.event.WebhookEventQueue;
import org.justonce.platform.ProblemException;

/**
 * The requested settings of a webhook endpoint. A null field leaves the current value unchanged.
 *
 * @param events the distinct event types to subscribe to
 */
public record EndpointChange(
    String url, List<String> events, Boolean enabled, EndpointHeaders headers) {

  EndpointChange(String url, List<String> events, Boolean enabled) {
    this(url, events, enabled, null);
  }

  public static EndpointChange enabledOnly(boolean enabled) {
    return new EndpointChange(null, null, enabled);
  }

  /**
   * Parses a request to create an endpoint. Without {@code events}, it subscribes to all types.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static EndpointChange parseCreation(RequestDocument document, TargetPolicy urlPolicy) {
    String url = url(document, urlPolicy);
    List<String> events = document.has("events") ? events(document) : WebhookEventQueue.TYPES;
    return requireValid(document, new EndpointChange(url, events, true, headers(document)));
  }

  /**
   * Parses a request to update an endpoint.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static EndpointChange parseUpdate(RequestDocument document, TargetPolicy urlPolicy) {
    return requireValid(
        document,
        new EndpointChange(
            document.has("url") ? url(document, urlPolicy) : null,
            document.has("events") ? events(document) : null,
            document.has("enabled") ? document.truth("enabled") : null,
            headers(document)));
  }

  private static EndpointChange requireValid(RequestDocument document, EndpointChange change) {
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return change;
  }

  private static String url(RequestDocument document, TargetPolicy urlPolicy) {
    String url = document.text("url");
    if (document.errors().isEmpty()) {
      urlPolicy.validateUrl(url).ifPresent(message -> document.note("url", "form", message));
    }
    return url;
  }

  private static List<String> events(RequestDocument document) {
    int errorsBefore = document.errors().size();
    List<String> events = document.texts("events", WebhookEventQueue.TYPES.size());
    if (document.errors().size() > errorsBefore) {
      return List.of();
    }
    if (events.isEmpty() || events.size() > WebhookEventQueue.TYPES.size()) {
      document.note("events", "size", "must have one or more of " + WebhookEventQueue.TYPES);
      return List.of();
    }
    for (int i = 0; i < events.size(); i++) {
      if (!WebhookEventQueue.TYPES.contains(events.get(i))) {
        document.noteItem("events", i, "form", "must be one of " + WebhookEventQueue.TYPES);
      }
    }
    return events.stream().distinct().toList();
  }

  private static EndpointHeaders headers(RequestDocument document) {
    return document.has("headers") ? EndpointHeaders.read(document) : null;
  }
}
