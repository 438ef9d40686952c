package org.justonce.operations;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Why a record cannot be shown or changed. */
enum RecordProblem implements ProblemType {
  RECORD_NOT_FOUND(
      "record-not-found",
      404,
      "Idempotency record not found",
      "No record has this id. The key is new, or its first request is still running in a"
          + " transaction.",
      "Check the id in the list of records. Requests that run in a transaction are in the list of"
          + " running keys."),
  RECORD_HELD(
      "record-held",
      409,
      "The key of this record is in use",
      "A request with this key is still running, on this node or another. If you named an owner, it"
          + " is not the current one. Nothing was changed.",
      "Read the record again to see the current owner. To expire a record whose key is in use,"
          + " release the key first.");

  private final Description description;

  RecordProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /** The pages of these problems. */
  @ApplicationScoped
  static class Catalog implements ProblemCatalog {
    @Override
    public List<RecordProblem> types() {
      return List.of(RecordProblem.values());
    }
  }
}
