package org.justonce.demo.provider;

import static java.util.stream.Collectors.joining;
import static org.justonce.demo.web.Html.escape;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.justonce.demo.web.Html;
import org.justonce.demo.web.HttpError;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.Request;

/** The provider's pages: the list of payments, and each payment's page. */
record PaymentPages(PaymentStore store) {

  /** The query of a page whose form was submitted after the payment had changed. */
  static final String OUTDATED = "outdated";

  private static final int MAX_LISTED_PAYMENTS = 100;

  static String pathOf(Payment payment) {
    return "/pay/" + payment.id();
  }

  /** Changes with each action on the payment, except for sending a webhook again. */
  static String versionOf(Payment payment) {
    return String.valueOf(payment.events().size());
  }

  static HttpError unknownPayment() {
    return new HttpError(404, "The test provider has no such payment.");
  }

  Reply showList() {
    String rows =
        store.ids().stream()
            .limit(MAX_LISTED_PAYMENTS)
            .map(id -> store.with(id, PaymentPages::listRow))
            .flatMap(Optional::stream)
            .collect(joining());
    return page(
        "Payments",
        rows.isEmpty()
            ? "<p>There is no payment yet. One appears here when a shop requests it.</p>"
            : "<table><tr><th>Order<th>Amount<th>Status<th>Balance</tr>" + rows + "</table>");
  }

  private static String listRow(Payment payment) {
    return "<tr><td><a href=\"%s\">%s</a><td>%s<td>%s<td>%s</tr>"
        .formatted(
            pathOf(payment),
            escape(payment.orderName()),
            money(payment, payment.amountMinor()),
            payment.status().wireName(),
            money(payment, payment.balanceMinor()));
  }

  Reply showPayment(Request request) {
    String notice =
        request.query().equals(OUTDATED)
            ? "<p role=\"status\">The payment had changed already, so your last click did nothing.</p>"
            : "";
    return store
        .with(
            request.id(),
            payment ->
                page(
                    "Order " + payment.orderName(),
                    notice + summary(payment) + form(payment) + webhookTable(payment)))
        .orElseThrow(PaymentPages::unknownPayment);
  }

  private static String summary(Payment payment) {
    String explanation =
        switch (payment.status()) {
          case OPEN ->
              payment.request().isManualCapture()
                  ? "Paying only holds this amount. The shop captures it when it ships."
                  : "Choose how this payment ends.";
          case AUTHORIZED -> "The money is held.";
          case PAID ->
              payment.balanceMinor() == payment.amountMinor()
                  ? "The payment is paid."
                  : "The payment is paid. After refunds and disputes, %s are left."
                      .formatted(money(payment, payment.balanceMinor()));
          case FAILED -> "The payment was declined.";
          case CANCELLED -> "The payment was cancelled.";
          case EXPIRED -> "The hold has expired.";
        };
    String link =
        payment
            .shopUrl()
            .filter(url -> payment.status() != Payment.Status.OPEN)
            .map(url -> " <a href=\"%s\">Return to the shop</a>".formatted(escape(url.toString())))
            .orElse("");
    return "<p class=\"amount\">%s</p><p>%s%s</p>"
        .formatted(money(payment, payment.amountMinor()), explanation, link);
  }

  private static String form(Payment payment) {
    List<Action> actions = payment.possibleActions();
    String heading =
        payment.status() == Payment.Status.OPEN ? "" : "<h2>Act as the provider or the bank</h2>";
    String amountField =
        actions.stream().noneMatch(Action::takesAmount)
            ? ""
            : """
              <p><label>Amount in minor units, such as cents
              <input type="number" name="amountMinor" min="1" max="%1$d" value="%1$d"></label></p>"""
                .formatted(payment.availableMinor());
    return """
        %s<form method="post" action="%s"><input type="hidden" name="version" value="%s">%s
        <fieldset><legend>The webhook to Justonce</legend>%s</fieldset>%s</form>"""
        .formatted(
            heading,
            pathOf(payment),
            versionOf(payment),
            amountField,
            Arrays.stream(WebhookMode.values())
                .map(mode -> radio(payment, mode))
                .collect(joining()),
            actions.stream().map(PaymentPages::button).collect(joining()));
  }

  private static String radio(Payment payment, WebhookMode mode) {
    return "<label><input type=\"radio\" name=\"webhook\" value=\"%s\"%s> %s</label>"
        .formatted(mode.formValue(), mode == payment.webhookMode() ? " checked" : "", mode.label);
  }

  private static String button(Action action) {
    return "<button name=\"action\" value=\"%s\"%s>%s</button>"
        .formatted(
            action.formValue(), action == Action.PAY ? " class=\"primary\"" : "", action.label);
  }

  private static String webhookTable(Payment payment) {
    if (payment.events().isEmpty()) {
      return "";
    }
    return "<h2>Webhooks</h2><table><tr><th>Event<th>Justonce's response to each delivery</tr>%s</table>"
        .formatted(
            payment.events().stream().map(event -> webhookRow(payment, event)).collect(joining()));
  }

  private static String webhookRow(Payment payment, Event event) {
    return "<tr><td>%s<br>%s<td>%s</tr>"
        .formatted(
            event.type(),
            money(payment, event.amountMinor()),
            event.describeDeliveries(0).stream().map(Html::escape).collect(joining("<br>")));
  }

  private static String money(Payment payment, long amountMinor) {
    return Html.money(amountMinor, payment.request().currency());
  }

  private static Reply page(String title, String content) {
    String header =
        "<b>Test provider</b>: no real money moves here. <a href=\"/\">All payments</a>";
    return Reply.html(200, Html.page("#3f3a9e", header, title, content));
  }
}
