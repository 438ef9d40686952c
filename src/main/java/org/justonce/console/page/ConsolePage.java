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
import org.justonce.order.value.Refusal;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TooManyRowsException;

/** What all pages of the console need of the request that they serve. */
public final class ConsolePage {

  /** At the end of a sentence that says in which state something is. */
  private static final Pattern STATE = Pattern.compile("(?<= is )[A-Z_]{4,}(?=\\.$)");

  private ConsolePage() {}

  public static HttpServletRequest request() {
    return (HttpServletRequest) FacesContext.getCurrentInstance().getExternalContext().getRequest();
  }

  /** The name of the operator who is logged in. */
  public static String operator() {
    return request().getUserPrincipal().getName();
  }

  /** Tells the operator, on this page or on the one that follows. */
  private static void tell(FacesMessage.Severity severity, String text) {
    FacesContext faces = FacesContext.getCurrentInstance();
    faces.getExternalContext().getFlash().setKeepMessages(true);
    faces.addMessage(null, new FacesMessage(severity, text, null));
  }

  public static void done(String text) {
    tell(FacesMessage.SEVERITY_INFO, text);
  }

  public static void warn(String text) {
    tell(FacesMessage.SEVERITY_WARN, text);
  }

  public static void refused(String text) {
    tell(FacesMessage.SEVERITY_ERROR, text);
  }

  /** As {@link #refused}, on this page alone. */
  public static void refusedHere(String text) {
    FacesContext.getCurrentInstance()
        .addMessage(null, new FacesMessage(FacesMessage.SEVERITY_ERROR, text, null));
  }

  /**
   * Tells what is wrong with what was typed in.
   *
   * @param labels of the fields, by the names of the members
   */
  public static void refusedHere(ProblemException wrong, Map<String, String> labels) {
    String members =
        wrong.problem().errors().stream()
            .map(error -> label(error.field(), labels) + " " + error.detail())
            .collect(Collectors.joining("; "));
    refusedHere(
        "%s Nothing was changed."
            .formatted(
                members.isEmpty()
                    ? new Amounts().formatted(wrong.problem().detail())
                    : members + "."));
  }

  /** Of a member without a label of its own, the words of its last name. */
  private static String label(String field, Map<String, String> labels) {
    return labels.getOrDefault(field, SearchWords.label(field.replaceAll(".*\\.|\\[.*", "")));
  }

  /** A refusal in the words of the console. */
  public static String words(Refusal refusal) {
    String detail =
        STATE
            .matcher(new Amounts().formatted(refusal.detail()))
            .replaceAll(
                state ->
                    state.group().equals("PAID")
                        ? "already paid"
                        : new Labels().of(state.group()).toLowerCase(Locale.ROOT));
    return detail + " Nothing was changed.";
  }

  /**
   * Leads to another page of the console, with what it is told. The address may have any text as a
   * parameter, which an outcome may not.
   *
   * @return the outcome of an action that is over
   */
  public static String leadTo(String address) {
    FacesContext faces = FacesContext.getCurrentInstance();
    faces.getExternalContext().getFlash().setRedirect(true);
    try {
      faces.getExternalContext().redirect(request().getContextPath() + "/admin/" + address);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    faces.responseComplete();
    return null;
  }

  /** The one that the browser wants most. */
  public static Locale language() {
    return FacesContext.getCurrentInstance().getExternalContext().getRequestLocale();
  }

  /**
   * Answers with a file to save, in place of a page, and deletes it.
   *
   * @param name under which browsers save it, without its extension
   */
  public static void send(Path file, TableFormat format, String name) throws IOException {
    FacesContext faces = FacesContext.getCurrentInstance();
    ExternalContext answer = faces.getExternalContext();
    answer.responseReset();
    answer.setResponseContentType(format.mediaType());
    answer.setResponseHeader(
        "Content-Disposition", "attachment; filename=\"" + format.fileName(name) + "\"");
    try {
      Files.copy(file, answer.getResponseOutputStream());
    } finally {
      Files.delete(file);
    }
    faces.responseComplete();
  }

  /** Writes a temporary file. */
  public interface FileSource {
    Path write() throws IOException;
  }

  /**
   * As {@link #send}; false, with a message on this page, when the file would have too many rows.
   */
  public static boolean sendOrTell(FileSource file, TableFormat format, String name)
      throws IOException {
    try {
      send(file.write(), format, name);
      return true;
    } catch (TooManyRowsException e) {
      refusedHere(e.getMessage() + " Choose fewer days, or save it as CSV.");
      return false;
    }
  }

  /** Whether something was ticked; if not, the operator is told, on this page. */
  public static boolean isSomeChosen(List<?> chosen) {
    if (chosen.isEmpty()) {
      refusedHere("Select at least one message. Nothing was changed.");
    }
    return !chosen.isEmpty();
  }

  /** Tells to how many of the ticked ones it was done. */
  public static void doneWith(String what, int done, int chosen) {
    done(
        "%s: %d.%s"
            .formatted(
                what,
                done,
                done == chosen
                    ? ""
                    : " Already gone, or in use by somebody else: %d.".formatted(chosen - done)));
  }

  /** Whether {@link #orTell} has told the operator. */
  public static boolean isSearchRefused() {
    return request().getAttribute("refusedSearch") != null;
  }

  /** What was ticked in a list before its form was sent. */
  public static List<String> chosen() {
    String[] chosen = request().getParameterValues("ticked");
    return chosen == null ? List.of() : List.of(chosen);
  }

  /** Whether a form of the page was sent. */
  public static boolean isPostback() {
    return FacesContext.getCurrentInstance().isPostback();
  }

  /** Whether the reason can be kept; if not, the operator is told, on this page. */
  public static boolean isReason(String reason, int maxLength) {
    Optional<String> wrong = wrongReason(reason, maxLength);
    wrong.ifPresent(ConsolePage::refusedHere);
    return wrong.isEmpty();
  }

  /** Why a reason cannot be kept; empty when it can. */
  public static Optional<String> wrongReason(String reason, int maxLength) {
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
   * What was found; instead of it, when the operator's words mean nothing, a message. The page then
   * has the attribute {@code refusedSearch}, and does not say that nothing was found.
   */
  public static <T> T orTell(Supplier<T> search, T nothing) {
    try {
      return search.get();
    } catch (ProblemException e) {
      request().setAttribute("refusedSearch", true);
      refusedHere(SearchWords.of(e.problem().detail()));
      return nothing;
    }
  }
}
