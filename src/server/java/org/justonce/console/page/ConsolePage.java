package org.justonce.console.page;

import jakarta.faces.application.FacesMessage;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TooManyRowsException;
import org.justonce.text.StoredText;

/** Static access to the console's Faces request: input, messages, redirects and downloads. */
public final class ConsolePage {

  /** Matches the status code at the end of a sentence such as "The order is PAID." */
  private static final Pattern TRAILING_STATUS = Pattern.compile("(?<= is )[A-Z_]{4,}(?=\\.$)");

  private static final int MAX_REASON_LENGTH = 1024;

  private ConsolePage() {}

  public static HttpServletRequest request() {
    return (HttpServletRequest) FacesContext.getCurrentInstance().getExternalContext().getRequest();
  }

  public static String operatorName() {
    return request().getUserPrincipal().getName();
  }

  /** Adds a message that survives a redirect. */
  private static void addFlashMessage(FacesMessage.Severity severity, String text) {
    FacesContext faces = FacesContext.getCurrentInstance();
    faces.getExternalContext().getFlash().setKeepMessages(true);
    faces.addMessage(null, new FacesMessage(severity, text, null));
  }

  public static void showSuccess(String text) {
    addFlashMessage(FacesMessage.SEVERITY_INFO, text);
  }

  public static void warn(String text) {
    addFlashMessage(FacesMessage.SEVERITY_WARN, text);
  }

  public static void showError(String text) {
    addFlashMessage(FacesMessage.SEVERITY_ERROR, text);
  }

  /**
   * Shows an error on the current page only. It does not survive a redirect.
   *
   * @return always null, for an action method to return as its outcome
   */
  public static String showErrorHere(String text) {
    FacesContext.getCurrentInstance()
        .addMessage(null, new FacesMessage(FacesMessage.SEVERITY_ERROR, text, null));
    return null;
  }

  /** Shows why a command was rejected. */
  public static String showErrorHere(Problem problem) {
    return showErrorHere(
        "%s. %s Nothing was changed."
            .formatted(problem.type().description().title(), problem.detail()));
  }

  /**
   * Shows the validation errors of a form.
   *
   * @param labels maps the command's field names to the form's labels
   */
  public static String showErrorHere(ProblemException invalid, Map<String, String> labels) {
    String fieldErrors =
        invalid.problem().errors().stream()
            .map(error -> label(error.field(), labels) + " " + error.detail())
            .collect(Collectors.joining("; "));
    return showErrorHere(
        "%s Nothing was changed."
            .formatted(fieldErrors.isEmpty() ? invalid.problem().detail() : fieldErrors + "."));
  }

  /** A field without a label gets one derived from the last segment of its path. */
  private static String label(String field, Map<String, String> labels) {
    return labels.getOrDefault(
        field, SearchErrorMessages.label(field.replaceAll(".*\\.|\\[.*", "")));
  }

  /** Formats a rejection for operators, with a readable status. */
  public static String rejectionMessage(String rejection) {
    String detail =
        TRAILING_STATUS
            .matcher(rejection)
            .replaceAll(
                state ->
                    state.group().equals("PAID")
                        ? "already paid"
                        : new Labels().of(state.group()).toLowerCase(Locale.ROOT));
    return detail + " Nothing was changed.";
  }

  /**
   * Redirects to a console page and keeps the messages. Unlike a Faces navigation outcome, the URL
   * may have any text as a parameter.
   *
   * @return always null, for an action method to return as its outcome
   */
  public static String redirectTo(String url) {
    FacesContext faces = FacesContext.getCurrentInstance();
    faces.getExternalContext().getFlash().setRedirect(true);
    try {
      faces.getExternalContext().redirect(request().getContextPath() + "/admin/" + url);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    faces.responseComplete();
    return null;
  }

  /** Returns the browser's preferred language. */
  public static Locale language() {
    return FacesContext.getCurrentInstance().getExternalContext().getRequestLocale();
  }

  /**
   * Sends a file as a download instead of the page, and then deletes the file.
   *
   * @param name the name of the download, without its extension
   */
  public static void sendFile(Path file, TableFormat format, String name) throws IOException {
    FacesContext faces = FacesContext.getCurrentInstance();
    ExternalContext response = faces.getExternalContext();
    response.responseReset();
    response.setResponseContentType(format.mediaType());
    response.setResponseHeader(
        "Content-Disposition", "attachment; filename=\"" + format.fileName(name) + "\"");
    try {
      Files.copy(file, response.getResponseOutputStream());
    } finally {
      Files.delete(file);
    }
    faces.responseComplete();
  }

  /** Writes a temporary file. */
  public interface FileSource {
    Path write() throws IOException;
  }

  /** Sends a file like {@link #sendFile}. With too many rows, shows an error and returns false. */
  public static boolean trySendFile(FileSource file, TableFormat format, String name)
      throws IOException {
    try {
      sendFile(file.write(), format, name);
      return true;
    } catch (TooManyRowsException e) {
      showErrorHere(e.getMessage() + " Choose fewer days, or save it as CSV.");
      return false;
    }
  }

  /** Returns true if any row is selected, and shows an error otherwise. */
  public static boolean validateSelection(List<?> selection) {
    if (selection.isEmpty()) {
      showErrorHere("Select at least one message. Nothing was changed.");
    }
    return !selection.isEmpty();
  }

  /** Shows how many of the selected rows a bulk action has processed, and how many it skipped. */
  public static void showBulkResult(String resultLabel, int successCount, int selectedCount) {
    int skipped = selectedCount - successCount;
    String note =
        skipped == 0 ? "" : " Already gone, or in use by somebody else: %d.".formatted(skipped);
    showSuccess("%s: %d.%s".formatted(resultLabel, successCount, note));
  }

  /** Whether {@link #searchOrShowError} has reported an error during this request. */
  public static boolean isSearchRejected() {
    return request().getAttribute("refusedSearch") != null;
  }

  /** Returns the checkbox values of the rows selected in the submitted form. */
  public static List<String> selectedRows() {
    String[] selection = request().getParameterValues("ticked");
    return selection == null ? List.of() : List.of(selection);
  }

  public static boolean isPostback() {
    return FacesContext.getCurrentInstance().isPostback();
  }

  /** Whether the reason that the operator gave for an action is valid. Shows an error if not. */
  public static boolean validateReason(String reason) {
    return validateReason(reason, MAX_REASON_LENGTH);
  }

  public static boolean validateReason(String reason, int maxLength) {
    Optional<String> error = reasonError(reason, maxLength);
    error.ifPresent(ConsolePage::showErrorHere);
    return error.isEmpty();
  }

  private static Optional<String> reasonError(String reason, int maxLength) {
    if (reason == null || reason.isBlank()) {
      return Optional.of("Give a reason. Nothing was changed.");
    }
    return reason.length() > maxLength || !StoredText.FORM.matcher(reason).matches()
        ? Optional.of(
            "The reason must have at most %d characters, no control characters, and no space at the start or end. Nothing was changed."
                .formatted(maxLength))
        : Optional.empty();
  }

  /**
   * Runs a search. If the search is rejected, shows the error, returns the fallback, and sets the
   * request attribute {@code refusedSearch}, which hides the page's "nothing found" text.
   */
  public static <T> T searchOrShowError(Supplier<T> search, T fallback) {
    try {
      return search.get();
    } catch (ProblemException e) {
      request().setAttribute("refusedSearch", true);
      showErrorHere(SearchErrorMessages.of(e.problem().detail()));
      return fallback;
    }
  }
}
