package org.justonce.productfiles;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The problem types of the product import API. */
public enum ImportProblem implements ProblemType {
  IMPORT_NOT_FOUND(
      "import-not-found",
      404,
      "Import not found",
      "No import has this id. Imports are forgotten after 30 days.",
      "Send the file again."),
  IMPORT_NOT_PREVIEWED(
      "import-not-previewed",
      409,
      "The import cannot be applied",
      "Only an import that was a dry run, and in which all rows are right, can be applied, within an hour.",
      "Look at its state: wait while the file is being read, or correct the file if a row is wrong. Otherwise send it again.");

  @SuppressWarnings("ImmutableEnumChecker") // a record of strings
  private final Description description;

  ImportProblem(String code, int status, String title, String explanation, String remedy) {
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
    public List<ImportProblem> types() {
      return List.of(ImportProblem.values());
    }
  }
}
