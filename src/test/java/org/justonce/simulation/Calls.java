package org.justonce.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.outbound.OutboundRequest;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/**
 * Breaks calls to the providers, and watches them: nobody is asked to send back more than is known
 * to be left.
 */
final class Calls {

  /** Ends a node at a call to a provider. */
  static final class Crash extends AssertionError {
    private static final long serialVersionUID = 1L;
  }

  private static final List<Fault> FAULTS =
      Stream.of(Fault.values()).filter(one -> one != Fault.FORBIDDEN).toList();
  private static final Pattern REFUND = Pattern.compile("\"id\":\"(re_\\d+|\\w+-re-\\d+)\"");

  private final World world;
  private boolean isCalm;

  Calls(World world) {
    this.world = world;
    world.shop.api.behave(call -> fault(movesMoney(call)));
    world.shop.generic.forEach(
        (name, account) ->
            account.behave(
                () -> {
                  String call = account.calls.get(account.calls.size() - 1);
                  return name.equals("dead") && !call.equals("POST /payments")
                      ? Fault.FAILED_BEFORE
                      : fault(movesMoney(call));
                }));
    world.shop.generic.values().forEach(account -> account.rejected.addAll(List.of(202, 300)));
    world.shop.watch(this::check);
  }

  /** While it is calm, only what is broken for good fails. */
  void beCalm(boolean calm) {
    isCalm = calm;
  }

  private static boolean movesMoney(String call) {
    return call.matches("POST .*/(refunds|capture)");
  }

  private Fault fault(boolean movesMoney) {
    if (movesMoney && world.oneIn(3)) {
      return Fault.SLOW;
    }
    if (isCalm) {
      return Fault.NONE;
    }
    if (world.oneIn(60)) {
      world.note("  the node crashes");
      throw new Crash();
    }
    if (!movesMoney && world.oneIn(40)) {
      return Fault.FORBIDDEN;
    }
    return world.oneIn(movesMoney ? 2 : 8) ? world.oneOf(FAULTS) : Fault.NONE;
  }

  private void check(OutboundRequest request, Response response) {
    String path = request.uri().getPath();
    if (!path.endsWith("/refunds")) {
      return;
    }
    if (request.method().equals("POST")) {
      String body = URLDecoder.decode(request.body(), UTF_8);
      String ref = field(body, "payment_intent|providerRef");
      long amount = Long.parseLong(field(body, "amount|amountMinor"));
      long total = world.ledgers.total(ref);
      world.note("  %d of %s are to go back: %d".formatted(amount, ref, response.status()));
      if (total > 0) {
        assertThat(amount)
            .as("left: a refund of %s", ref)
            .isLessThanOrEqualTo(
                total - world.memory.knownGone(world.ledgers, ref, field(body, "refundId")));
      }
    }
    if (response.status() == 200 && !response.body().contains("\"has_more\":true")) {
      REFUND
          .matcher(response.body())
          .results()
          .forEach(id -> world.memory.toldRefunds.add(id.group(1)));
    }
  }

  /** Of a form or of JSON. */
  private static String field(String body, String names) {
    Matcher value =
        Pattern.compile("\\b(?:" + names + ")(?:\\]?=|\":\"?)([^&\",}]+)").matcher(body);
    assertThat(value.find()).as("%s in %s", names, body).isTrue();
    return value.group(1);
  }
}
