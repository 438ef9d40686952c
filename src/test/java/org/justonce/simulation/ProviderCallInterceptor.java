package org.justonce.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.outbound.OutboundRequest;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/**
 * Injects faults into calls to the providers, and checks that no refund request exceeds the amount
 * that is known to remain of its payment.
 */
final class ProviderCallInterceptor {

  /** Simulates the crash of a node during a call to a provider. */
  static final class Crash extends AssertionError {
    private static final long serialVersionUID = 1L;
  }

  private static final List<Fault> FAULTS =
      Stream.of(Fault.values()).filter(fault -> fault != Fault.FORBIDDEN).toList();
  private static final Pattern REFUND_ID = Pattern.compile("\"id\":\"(re_\\d+|\\w+-re-\\d+)\"");

  private final SimulationState state;
  private boolean faultsSuspended;

  ProviderCallInterceptor(SimulationState state) {
    this.state = state;
    state.shop.stripeApi.injectFaults(call -> randomFault(movesMoney(call)));
    state.shop.genericAccounts.forEach(
        (name, account) ->
            account.injectFaults(
                () -> {
                  String call = account.calls.get(account.calls.size() - 1);
                  return name.equals("dead") && !call.equals("POST /payments")
                      ? Fault.ERROR_BEFORE_EFFECT
                      : randomFault(movesMoney(call));
                }));
    for (GenericAccount account : state.shop.genericAccounts.values()) {
      account.rejectedAmounts.addAll(List.of(202, 300));
    }
    state.shop.onProviderCall(this::checkAndRecordRefundCall);
  }

  /** While random faults are suspended, calls still fail at the provider named "dead". */
  void suspendFaults(boolean suspended) {
    faultsSuspended = suspended;
  }

  private static boolean movesMoney(String call) {
    return call.matches("POST .*/(refunds|capture)");
  }

  private Fault randomFault(boolean movesMoney) {
    if (movesMoney && state.chanceOneIn(3)) {
      return Fault.STAYS_PENDING;
    }
    if (faultsSuspended) {
      return Fault.NONE;
    }
    if (state.chanceOneIn(60)) {
      state.log("  the node crashes");
      throw new Crash();
    }
    if (!movesMoney && state.chanceOneIn(40)) {
      return Fault.FORBIDDEN;
    }
    return state.chanceOneIn(movesMoney ? 2 : 8) ? state.pick(FAULTS) : Fault.NONE;
  }

  private void checkAndRecordRefundCall(OutboundRequest request, Response response) {
    String path = request.uri().getPath();
    if (!path.endsWith("/refunds")) {
      return;
    }
    if (request.method().equals("POST")) {
      String body = URLDecoder.decode(request.body(), UTF_8);
      String paymentRef = field(body, "payment_intent|providerRef");
      long amount = Long.parseLong(field(body, "amount|amountMinor"));
      long paidMinor = state.ledgers.paidMinor(paymentRef);
      state.log("  %d of %s are to go back: %d".formatted(amount, paymentRef, response.status()));
      if (paidMinor > 0) {
        assertThat(amount)
            .as("refundable amount: a refund of %s", paymentRef)
            .isLessThanOrEqualTo(
                paidMinor
                    - state.knownFacts.knownRefundedMinor(
                        state.ledgers, paymentRef, field(body, "refundId")));
      }
    }
    if (response.status() == 200 && !response.body().contains("\"has_more\":true")) {
      REFUND_ID
          .matcher(response.body())
          .results()
          .forEach(id -> state.knownFacts.reportedRefunds.add(id.group(1)));
    }
  }

  /** Reads a field from a form-encoded or JSON body. The names are regex alternatives. */
  private static String field(String body, String names) {
    Matcher value =
        Pattern.compile("\\b(?:" + names + ")(?:\\]?=|\":\"?)([^&\",}]+)").matcher(body);
    assertThat(value.find()).as("%s in %s", names, body).isTrue();
    return value.group(1);
  }
}
