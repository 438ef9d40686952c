package org.justonce.provider;

import java.util.Optional;
import org.justonce.node.json.Nfc;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationFact;
import org.justonce.payment.reversal.PaymentReversalFact;

/** What a payment provider tells. */
public sealed interface PaymentEvent {

  /** Money arrived, and this is what for. */
  record Settled(PaymentFact fact) implements PaymentEvent {}

  /** About money that is held, or was. */
  sealed interface OfHold extends PaymentEvent {
    AuthorizationFact fact();

    default String type() {
      return switch (this) {
        case Authorized _ -> PaymentEventReader.AUTHORIZED;
        case AuthorizationEnded _ -> PaymentEventReader.AUTHORIZATION_ENDED;
      };
    }
  }

  /** Money is held, until it is captured or released. */
  record Authorized(AuthorizationFact fact) implements OfHold {}

  /** A hold has ended without money: somebody has cancelled it, or else it has lapsed. */
  record AuthorizationEnded(AuthorizationFact fact, boolean isCancelled) implements OfHold {}

  /** The customer has paid on this page, by a method whose money comes later. */
  record Processing(String provider, String orderId, String providerRef) implements PaymentEvent {}

  /**
   * Money arrived, and what is said about it is incomplete or of the wrong type.
   *
   * @param provider the sender
   * @param claimedOrderId the order that it names; null when that cannot be read
   * @param reason for whoever looks at it, naming the first wrong member
   */
  record Incomplete(String provider, String claimedOrderId, String reason)
      implements PaymentEvent {}

  /**
   * A payment that was opened has ended without money.
   *
   * @param type {@code payment.failed}, {@code payment.expired} or {@code payment.cancelled}
   * @param provider the sender
   * @param providerRef the provider's name of the payment
   * @param reason the provider's code for why; null for none
   */
  record Ended(String type, String provider, String orderId, String providerRef, String reason)
      implements PaymentEvent {

    /** Composes the reference: it is the same in every form of Unicode. */
    public Ended {
      providerRef = Nfc.normalize(providerRef);
    }
  }

  /** Money goes back, or somebody wants it back. */
  record GivenBack(PaymentReversalFact fact) implements PaymentEvent {}

  /**
   * An event whose type means nothing here, or that tells of no money and says too little.
   *
   * @param fault names the first wrong field; null when the type is unknown
   */
  record Unknown(String type, String fault) implements PaymentEvent {}

  /** Its type, if money has moved by it. */
  default Optional<String> typeOfMoney() {
    return switch (this) {
      case Settled _ -> Optional.of("payment.settled");
      case GivenBack(PaymentReversalFact fact) when fact.change().isBooked() ->
          Optional.of(fact.change().type());
      case GivenBack _, OfHold _, Processing _, Incomplete _, Ended _, Unknown _ ->
          Optional.empty();
    };
  }
}
