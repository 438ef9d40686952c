package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.admin.AuditedRecords;
import org.justonce.admin.KeyRejectionStore;
import org.justonce.admin.Reason;
import org.justonce.admin.ReleaseRecord;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.idempotency.admission.KeyRules;

/** One idempotency record in the console, and what may be done to it. */
@Named("record")
@RequestScoped
public class RecordPage extends DetailPage {

  /** The record has the time of the database, a refusal that of its node. */
  private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(1);

  private static final Pattern ORDER = Pattern.compile("/api/v1/orders/([0-9a-f-]{36})$");

  @Inject private IdempotencyRecords records;
  @Inject private KeyRules rules;
  @Inject private AuditedRecords changes;
  @Inject private KeyRejectionStore refusals;

  private String owner;

  private Optional<StoredRecord> found = Optional.empty();

  /** Reads the record that the parameter names. */
  @Override
  public void load() {
    found = name().flatMap(records::find);
  }

  private Optional<RecordId> name() {
    return Optional.ofNullable(id).flatMap(RecordId::decode);
  }

  /** Null when there is none. */
  public StoredRecord getRecord() {
    return found.orElse(null);
  }

  /** What the record's state means for the next request with its key. */
  public String getMeaning() {
    return switch (found.orElseThrow().state()) {
      case RUNNING -> "The request is still running. Retries get 409 until it has a response.";
      case ABANDONED ->
          "The request ended without a response. The next retry of the same request runs it again,"
              + " but on an at-most-once route of the gateway it gets effect-unknown until the key"
              + " expires. Any other request with this key is rejected.";
      case COMPLETED ->
          "The same request gets the stored response. Any other request with this key is rejected.";
      case EXPIRED ->
          rules.tombstones().isPresent()
              ? "The response has expired. If the key has a tombstone, each request with it gets 410."
              : "The key can be used again.";
    };
  }

  /** Method and path of its first use; null if they were not kept. */
  public String getFirstRequest() {
    return found.map(StoredRecord::id).flatMap(records::request).orElse(null);
  }

  /** Of the requests with this key, since its record was made. */
  public List<KeyRejectionStore.RejectionCount> getRefusals() {
    return found.map(StoredRecord::id).map(refusals::findByKey).orElse(List.of()).stream()
        .filter(
            refused ->
                refused.lastAt().isAfter(found.orElseThrow().createdAt().minus(CLOCKS_DIFFER)))
        .toList();
  }

  /** Why requests were refused, and what their client has to do. */
  public String why(KeyRejectionStore.RejectionCount refused) {
    String first = getFirstRequest();
    return switch (refused.code()) {
      case "idempotency-request-in-progress" ->
          "The first request was still running. The client should wait, then retry.";
      case "idempotency-key-expired" ->
          "The response was no longer stored. "
              + IdempotencyProblem.KEY_EXPIRED.description().remedy();
      default ->
          (first == null
                  ? "It was another request than the first"
                  : first.equals(refused.lastRequest())
                      ? "Its body or query was not that of the first request"
                      : "Its method or path was not that of the first request")
              + ". "
              + IdempotencyProblem.KEY_REUSED.description().remedy();
    };
  }

  /** Null without an answer. */
  public String getBodyHash() {
    return found.map(StoredRecord::id).flatMap(records::bodyHash).orElse(null);
  }

  /** The order that the answer leads to; null when it leads to none. */
  public String getOrderId() {
    return found
        .map(StoredRecord::id)
        .flatMap(records::location)
        .map(ORDER::matcher)
        .filter(Matcher::find)
        .map(order -> order.group(1))
        .orElse(null);
  }

  public boolean isHeld() {
    return found.map(StoredRecord::owner).isPresent();
  }

  public boolean isEndable() {
    return found
        .map(StoredRecord::state)
        .filter(
            state -> state == StoredRecord.State.COMPLETED || state == StoredRecord.State.ABANDONED)
        .isPresent();
  }

  /** Takes the key from the run that the page has shown. */
  public String release() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    IdempotencyRecords.Release outcome =
        name()
            .map(
                one ->
                    changes.release(
                        one, new ReleaseRecord(owner, getReason()), ConsolePage.operatorName()))
            .orElse(IdempotencyRecords.Release.UNKNOWN);
    return switch (outcome) {
      case RELEASED ->
          done(
              "The key is released. The next retry runs the operation, unless its route of the gateway is at-most-once.");
      case NOT_HELD -> done("The key was no longer in use. Nothing was changed.");
      case HELD_BY_ANOTHER -> stay("Another request is using the key now. Nothing was changed.");
      case UNKNOWN -> stay("This record no longer exists.");
    };
  }

  /** Ends the record before its time. */
  public String expire() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    IdempotencyRecords.Expiry outcome =
        name()
            .map(one -> changes.expire(one, new Reason(getReason()), ConsolePage.operatorName()))
            .orElse(IdempotencyRecords.Expiry.UNKNOWN);
    return switch (outcome) {
      case EXPIRED -> done("The key has expired and can be used again.");
      case ALREADY_EXPIRED -> done("The key had already expired. Nothing was changed.");
      case RUNNING -> stay("A request is using the key. Nothing was changed.");
      case UNKNOWN -> stay("This record no longer exists.");
    };
  }

  /** With what was typed in, and the record as it is now. */
  private String stay(String refusal) {
    owner = null;
    return showError(refusal);
  }

  private static String done(String message) {
    ConsolePage.showSuccess(message);
    return "/admin/record.xhtml?faces-redirect=true&includeViewParams=true";
  }

  /** The run that the page shows. */
  public String getOwner() {
    return owner == null ? found.map(StoredRecord::owner).orElse(null) : owner;
  }

  public void setOwner(String owner) {
    this.owner = owner;
  }
}
