package org.justonce.endpoint;

import java.util.List;
import org.justonce.application.json.RequestDocument;
import org.justonce.order.value.EventAudience;
import org.justonce.platform.ProblemException;

/**
 * What an endpoint is to be. Null leaves a member as it is.
 *
 * @param events types, each once
 */
public record EndpointChange(
    String url, List<String> events, Boolean enabled, EndpointHeaders headers) {

  EndpointChange(String url, List<String> events, Boolean enabled) {
    this(url, events, enabled, null);
  }

  /** Only switches it on or off. */
  public static EndpointChange switching(boolean enabled) {
    return new EndpointChange(null, null, enabled);
  }

  /**
   * Reads a new endpoint. Without {@code events} it hears of all types.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static EndpointChange readNew(RequestDocument document, Targets targets) {
    String url = url(document, targets);
    List<String> events = document.has("events") ? events(document) : EventAudience.TYPES;
    return checked(document, new EndpointChange(url, events, true, headers(document)));
  }

  /**
   * Reads a change.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static EndpointChange read(RequestDocument document, Targets targets) {
    return checked(
        document,
        new EndpointChange(
            document.has("url") ? url(document, targets) : null,
            document.has("events") ? events(document) : null,
            document.has("enabled") ? document.truth("enabled") : null,
            headers(document)));
  }

  private static EndpointChange checked(RequestDocument document, EndpointChange change) {
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return change;
  }

  private static String url(RequestDocument document, Targets targets) {
    String url = document.text("url");
    if (document.errors().isEmpty()) {
      targets.faultOf(url).ifPresent(fault -> document.note("url", "form", fault));
    }
    return url;
  }

  private static List<String> events(RequestDocument document) {
    int before = document.errors().size();
    List<String> events = document.texts("events", EventAudience.TYPES.size());
    if (document.errors().size() > before) {
      return List.of();
    }
    if (events.isEmpty() || events.size() > EventAudience.TYPES.size()) {
      document.note("events", "size", "must have one or more of " + EventAudience.TYPES);
      return List.of();
    }
    for (int i = 0; i < events.size(); i++) {
      if (!EventAudience.TYPES.contains(events.get(i))) {
        document.noteItem("events", i, "form", "must be one of " + EventAudience.TYPES);
      }
    }
    return events.stream().distinct().toList();
  }

  private static EndpointHeaders headers(RequestDocument document) {
    return document.has("headers") ? EndpointHeaders.read(document) : null;
  }
}
