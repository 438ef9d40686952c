package org.justonce.provider;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.order.DueResult;
import org.justonce.order.RefundRequest;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;

/** A payment provider that opens payments and makes refunds, whatever its protocol. */
public final class PaymentProvider {

  private static final Log LOG = Log.of(PaymentProvider.class);

  private final ProviderSettings settings;
  private final ProviderProtocol protocol;

  PaymentProvider(ProviderSettings settings, ProviderProtocol protocol) {
    this.settings = settings;
    this.protocol = protocol;
  }

  private interface Question<T> {
    T ask() throws IOException, TimeoutException, InterruptedException;
  }

  String name() {
    return settings.name();
  }

  boolean opensPayments() {
    return protocol.opensPayments(settings);
  }

  /** Whether a payment must have an address to which the customer returns. */
  boolean needsReturnUrl() {
    return protocol.needsReturnUrl();
  }

  /** The key of an attempt, which the provider is to know again. */
  String key(String orderId, int attempt) {
    return settings.keys().of(orderId, settings.name(), attempt);
  }

  /**
   * Opens the payment of an order, or learns which one was opened before: the provider is asked
   * with one key and body for each attempt, whoever asks and however often, in the trace of the
   * request.
   *
   * <p>Transaction: none is needed, and none should hold anything while the provider takes its
   * time.
   *
   * @throws RefusedByProviderException when it says that it opens none
   * @throws SpentKeyException when it will never tell what it has opened
   * @throws ProblemException 502 {@code provider-failed}; 504 {@code provider-timeout} when the
   *     answer is not complete within the provider's timeout
   */
  ProviderPayment open(PaymentAttempt attempt, DueResult.Due due) {
    return answer(() -> protocol.open(settings, attempt, due));
  }

  /**
   * Has a refund made, or learns what has become of it; once, however often it is called.
   *
   * <p>Transaction: as {@link #open}.
   *
   * @return empty when an operator must look whether it was made
   * @throws RefusedByProviderException when it is surely not made
   * @throws SpentKeyException when it is to be asked for with another key
   * @throws ProblemException as {@link #open}: the refund may have been made
   */
  Optional<ProviderRefund> refund(RefundRequest refund) {
    return answer(() -> protocol.refund(settings, refund));
  }

  /** Whether it may have forgotten that it was asked for this refund. */
  boolean mayHaveForgotten(RefundRequest refund) {
    return refund.firstTriedAt().plus(settings.keyLifetime()).isBefore(StoredInstant.now());
  }

  private <T> T answer(Question<T> question) {
    try {
      return question.ask();
    } catch (RefusedByProviderException e) {
      LOG.warn(
          "Payment provider %s refused, %s: %s"
              .formatted(settings.name(), e.reason(), e.problem().detail()));
      throw e;
    } catch (SpentKeyException e) {
      LOG.warn("Payment provider " + settings.name() + " failed, and the key is spent");
      throw e;
    } catch (TimeoutException | HttpTimeoutException e) {
      LOG.warn(
          "Payment provider " + settings.name() + " did not answer within " + settings.timeout());
      throw new ProblemException(
          ProviderProblem.TIMEOUT, "The payment provider did not answer in time.");
    } catch (IOException e) {
      throw failed(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(e);
    }
  }

  private ProblemException failed(Throwable cause) {
    LOG.warn("Payment provider " + settings.name() + " failed: " + cause);
    return new ProblemException(
        ProviderProblem.FAILED,
        "The payment provider could not be reached, refused the API key or sent an unusable answer. The server's log says which.");
  }
}
