package org.justonce.accounting.journal;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Why the journal cannot be read. */
public enum JournalProblem implements ProblemType {
  JOURNAL_NOT_READY(
      "journal-not-ready",
      503,
      "The journal is not ready",
      "The journal would lack money: older money is still being entered after an upgrade, or new entries cannot be posted.",
      "Repeat the request in a few minutes."),
  JOURNAL_CURSOR_LOST(
      "journal-cursor-lost",
      409,
      "The journal no longer has this entry",
      "The database was restored, and has lost entries that you have read.",
      "Discard the days that the recovery names, and read them again without the cursor.");

  @SuppressWarnings("ImmutableEnumChecker") // Description is immutable.
  private final Description description;

  JournalProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /** Registers these problem types for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<JournalProblem> types() {
      return List.of(JournalProblem.values());
    }
  }
}
