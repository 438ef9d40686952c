package org.justonce.it.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.TestBed;

/**
 * Extends the upgrade tests to the invoices, approvals and encrypted secrets that {@link
 * Schema39Writer} stored. The inherited endpoint test also runs with an encrypted secret.
 */
abstract class Schema39Contract extends Schema30Contract {

  private final Api shop;
  private final Receiver receiver;

  Schema39Contract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, rows -> {});
  }

  Schema39Contract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    this(bed, data, name, beforeStart, bed.keep(new Receiver()));
  }

  /** Sets the webhook URL by SQL, because the API would require the secret header to be resent. */
  private Schema39Contract(
      TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart, Receiver receiver) {
    super(
        bed,
        data,
        name,
        beforeStart.andThen(
            rows ->
                rows.run(
                    "UPDATE webhook_endpoint SET url = ? WHERE url = ?",
                    receiver.url(),
                    Schema39Writer.PLACEHOLDER_URL)));
    this.receiver = receiver;
    this.shop = new Api(server, Api.ACME);
  }

  private JsonObject invoice(String name) {
    return shop.get(Api.ORDERS + "/" + recordedValues.getString(name)).send().json();
  }

  Answer approve(String apiKey, String approvalName) {
    return new Api(server, apiKey)
        .post(recordedValues.getString(approvalName) + "/approval")
        .send();
  }

  @Test
  void anInvoiceIsDeduplicatedByReferenceAndAcceptsTheRemainingPayment() {
    String id = recordedValues.getString("invoicePartPaid");
    Answer retry = shop.post(Api.ORDERS, Schema39Writer.invoiceBody("invoicePartPaid")).send();
    assertThat(retry.status()).as(retry.text()).isEqualTo(200);
    assertThat(retry.json().getString("id")).isEqualTo(id);
    assertThat(retry.json().getInt("dueMinor")).isEqualTo(11_000);

    shop.pay(new Settlement("test-pay", "invoice-rest", id, 11_000, "EUR")).send();
    assertThat(shop.statusOf(id)).isEqualTo("PAID");
  }

  @Test
  void aWaitingApprovalStillNeedsASecondPersonAndIsCarriedOutOnce() {
    assertThat(approve(Api.OPERATOR, "waitingApproval").summary())
        .isEqualTo("403 second-person-required");
    assertThat(approve(recordedValues.getString("keyMadeByRequester"), "waitingApproval").summary())
        .isEqualTo("403 second-person-required");
    assertThat(invoice("invoiceUnpaid").getInt("paidMinor")).isZero();

    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, "waitingApproval").status()).isEqualTo(200);
    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, "waitingApproval").status()).isEqualTo(200);
    assertThat(invoice("invoiceUnpaid").getString("status")).isEqualTo("PAID");
    assertThat(invoice("invoiceUnpaid").getInt("paidMinor")).isEqualTo(15_000);
  }

  @Test
  void aRejectedApprovalCannotBeGranted() {
    assertThat(approve(Schema39Writer.ACCOUNTANT_KEY, "rejectedApproval").summary())
        .isEqualTo("409 approval-state-conflict");
    assertThat(invoice("invoiceRefunded").getInt("refundedMinor")).isEqualTo(9000);
  }

  @Test
  void aWebhookCarriesTheHeaderThatWasStoredEncrypted() {
    new Api(server, Api.GLOBEX)
        .post(recordedValues.getString("endpointWithHeader") + "/test")
        .send();

    assertThat(await().until(receiver::requests, requests -> !requests.isEmpty()))
        .allSatisfy(
            request ->
                assertThat(request.header("Authorization"))
                    .isEqualTo(Schema39Writer.ENDPOINT_TOKEN));
  }
}
