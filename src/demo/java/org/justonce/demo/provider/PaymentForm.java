package org.justonce.demo.provider;

import java.net.URI;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/**
 * Performs what is submitted on a payment's page, from a browser or a script. The webhook is sent
 * before the response, whose text has Justonce's response to each delivery.
 */
record PaymentForm(PaymentStore store, WebhookSender webhooks) {

  Reply submit(Request request) {
    return store
        .with(request.id(), payment -> submit(payment, request.form()))
        .orElseThrow(PaymentPages::unknownPayment);
  }

  private Reply submit(Payment payment, Map<String, String> form) {
    Action action = Action.parse(form.getOrDefault("action", ""));
    WebhookMode mode = WebhookMode.parse(form.getOrDefault("webhook", "once"));
    OptionalLong amountMinor =
        form.containsKey("amountMinor")
            ? OptionalLong.of(Request.wholeNumber("amountMinor", form.get("amountMinor")))
            : OptionalLong.empty();
    // A browser sends the version of its page, so the second click of a double click does nothing.
    String version = PaymentPages.versionOf(payment);
    if (!form.getOrDefault("version", version).equals(version)) {
      return Reply.redirect(
          nextPage(payment, action, "?" + PaymentPages.OUTDATED), "The payment had changed.");
    }

    Map<String, Integer> earlierDeliveries =
        payment.events().stream().collect(Collectors.toMap(Event::id, Event::deliveryCount));
    Event event = payment.perform(action, amountMinor, mode);
    // Justonce must not hear of a change that a crash could still undo.
    store.save(payment);
    webhooks.deliverDue(payment);
    return Reply.redirect(
        nextPage(payment, action, ""),
        String.join("\n", event.describeDeliveries(earlierDeliveries.getOrDefault(event.id(), 0))));
  }

  private static String nextPage(Payment payment, Action action, String query) {
    return payment
        .shopUrl()
        .filter(url -> action.isByCustomer())
        .map(URI::toASCIIString)
        .orElse(PaymentPages.pathOf(payment) + query);
  }
}
