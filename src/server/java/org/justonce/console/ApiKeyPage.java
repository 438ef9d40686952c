package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import java.util.Optional;
import org.justonce.admin.AuditedApiKeys;
import org.justonce.admin.NewKeys;
import org.justonce.admin.RotateApiKey;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.console.page.FormDeeds;
import org.justonce.console.page.FormFields;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiKeyService;
import org.justonce.security.ApiKeyView;
import org.justonce.security.KeyChange;

/** One API key in the console: shown once when it is new; replaced, revoked. */
@Named("apiKey")
@RequestScoped
public class ApiKeyPage extends DetailPage {

  private static final Map<String, String> LABELS =
      Map.of("reason", "Reason", "overlap", "The old key stays valid");

  @Inject private ApiKeyService keys;
  @Inject private AuditedApiKeys changes;
  @Inject private FormDeeds deeds;
  @Inject private NewKeys made;

  private Optional<ApiKeyView> key = Optional.empty();
  private String text;

  private String form;
  private String overlap = "P1D";

  /** The page of a key; its address tells the id, never the key. */
  static String place(String id) {
    return "/admin/api-key.xhtml?faces-redirect=true&id=" + id;
  }

  /** Reads the key that the parameter names; a new one is shown by this page alone, once. */
  @Override
  public void load() {
    key = Optional.ofNullable(id).flatMap(keys::find);
    if (!ConsolePage.isPostback()) {
      text = made.take(id);
    }
  }

  /** Null when there is none. */
  public ApiKeyView getKey() {
    return key.orElse(null);
  }

  /** The key whose place this one has just taken; null for none. */
  public ApiKeyView getReplaced() {
    return Optional.ofNullable(ConsolePage.request().getParameter("replaces"))
        .flatMap(keys::find)
        .filter(old -> old.isReplaced() && !old.id().equals(id))
        .filter(old -> key.map(ApiKeyView::client).equals(Optional.of(old.client())))
        .orElse(null);
  }

  /** The key itself; null but for the first time. */
  public String getText() {
    return text;
  }

  public boolean isRevocable() {
    return key.filter(one -> one.disabledAt() == null).isPresent();
  }

  public boolean isReplaceable() {
    return key.filter(one -> one.disabledAt() == null && !one.isReplaced()).isPresent();
  }

  /**
   * Makes a key for the same client, once for each form that was shown, and leads to the page that
   * shows it. Here, with the reason, when nothing was changed.
   */
  public String rotate() {
    try {
      RotateApiKey command =
          RotateApiKey.read(
              new FormFields().with("overlap", overlap).with("reason", getReason()).document(),
              ConsolePage.operatorName());
      if (!deeds.isKnown(form)) {
        return ConsolePage.showErrorHere(
            "This page has expired. Nothing was changed. Open the page again.");
      }
      return deeds.once(form, () -> rotate(command)).map(this::afterRotation).orElse(null);
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, LABELS);
    }
  }

  private String rotate(RotateApiKey command) {
    return switch (changes.rotate(id, command)) {
      case KeyChange.Rotated rotated -> {
        made.keep(rotated.key().id(), rotated.text());
        yield rotated.key().id();
      }
      case KeyChange.Refused refused -> {
        if (refused.problem().errors().isEmpty()) {
          ConsolePage.showErrorHere(refused.problem());
        } else {
          ConsolePage.showErrorHere(new ProblemException(refused.problem()), LABELS);
        }
        yield null;
      }
    };
  }

  private String afterRotation(FormDeeds.Done done) {
    if (done.before()) {
      ConsolePage.showSuccess("The form was sent twice, but only one key was created. This is it.");
    }
    return place(done.result()) + "&replaces=" + id;
  }

  /** Disables the key for good. */
  public String revoke() {
    if (!ConsolePage.validateReason(getReason())) {
      return null;
    }
    return switch (changes.revoke(id, getReason(), ConsolePage.operatorName())) {
      case KeyChange.Revoked revoked -> {
        ConsolePage.showSuccess(
            revoked.before()
                ? "The key was already disabled. Nothing was changed."
                : "The key is revoked. This node rejects it now, the others within 5 seconds.");
        yield "/admin/api-key.xhtml?faces-redirect=true&includeViewParams=true";
      }
      case KeyChange.Refused refused -> ConsolePage.showErrorHere(refused.problem());
    };
  }

  /** The name of the form that replaces the key. */
  public String getForm() {
    if (form == null) {
      form = deeds.open();
    }
    return form;
  }

  public void setForm(String form) {
    this.form = form;
  }

  public String getOverlap() {
    return overlap;
  }

  public void setOverlap(String overlap) {
    this.overlap = overlap;
  }
}
