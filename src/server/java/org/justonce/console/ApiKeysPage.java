package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.admin.AuditedApiKeys;
import org.justonce.admin.CreateApiKey;
import org.justonce.admin.NewKeys;
import org.justonce.business.BusinessTime;
import org.justonce.business.TenantScope;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormDeeds;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PagedList;
import org.justonce.node.paging.ListCursor;
import org.justonce.node.paging.TimeParameter;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiKeyService;
import org.justonce.security.ApiKeyView;
import org.justonce.security.IssuedKey;
import org.justonce.security.Roles;
import org.justonce.sql.StoredInstant;

/** The API keys in the console: list, make. */
@Named("apiKeys")
@RequestScoped
public class ApiKeysPage extends PagedList<ApiKeyView> {

  private static final Map<String, String> LABELS =
      Map.of(
          "client",
          "Client name",
          "tenant",
          "Client tenant",
          "roles",
          "Roles",
          "expiresAt",
          "Last day",
          "reason",
          "Reason");

  @Inject private ApiKeyService keys;
  @Inject private AuditedApiKeys changes;
  @Inject private FormDeeds deeds;
  @Inject private NewKeys made;

  private String form;
  private String newClient;
  private String newTenant;
  private String lastDay;
  private final Map<String, Boolean> ticked = new HashMap<>();

  /** Reads the page that the parameters name. */
  public void load() {
    loadPage(
        limit -> {
          ListCursor cursor = PageParameters.cursor(ListCursor::decode);
          return keys.list(
              PageParameters.text("client"),
              TenantScope.ofFilter(PageParameters.text("tenant")),
              cursor == null ? null : cursor.createdAt(),
              cursor == null ? null : cursor.id(),
              limit);
        },
        last -> new ListCursor(last.createdAt(), last.id()).encode());
  }

  /** What the key opens. */
  public String roles(ApiKeyView key) {
    return String.join(", ", key.roles());
  }

  /**
   * When it ends or has ended, the first of the two if it was replaced and disabled; null for
   * never.
   */
  public Instant end(ApiKeyView key) {
    return Stream.of(key.disabledAt(), key.expiresAt())
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /** Whether the key is taken, in a word. */
  public String state(ApiKeyView key) {
    if (key.disabledAt() != null) {
      return "DISABLED";
    }
    if (key.expiresAt() != null && !key.expiresAt().isAfter(StoredInstant.now())) {
      return "OVER";
    }
    return key.isReplaced() ? "REPLACED" : "ENABLED";
  }

  /**
   * Makes a key, once for each form that was shown, and leads to the page that shows it. Here, with
   * what is wrong, when nothing was made.
   */
  public String create() {
    try {
      CreateApiKey command = CreateApiKey.read(members().document(), ConsolePage.operatorName());
      Optional<FormDeeds.Done> done = deeds.once(form, () -> create(command));
      if (done.isEmpty()) {
        return ConsolePage.showErrorHere(
            "This page has expired. No key was created. Open the page again.");
      }
      if (done.get().before()) {
        ConsolePage.showSuccess(
            "The form was sent twice, but only one key was created. This is it.");
      }
      return ApiKeyPage.place(done.get().result());
    } catch (ProblemException e) {
      return ConsolePage.showErrorHere(e, LABELS);
    }
  }

  private String create(CreateApiKey command) {
    IssuedKey issued = changes.create(command);
    made.keep(issued.key().id(), issued.text());
    return issued.key().id();
  }

  private FormFields members() {
    List<String> roles =
        Roles.ALL.stream().filter(role -> Boolean.TRUE.equals(ticked.get(role))).toList();
    LocalDate day = TimeParameter.day("Last day", lastDay);
    return new FormFields()
        .with("expiresAt", day == null ? null : BusinessTime.startOfDay(day.plusDays(1)).toString())
        .with("client", newClient)
        .with("tenant", newTenant)
        .with("roles", roles)
        .with("reason", getReason());
  }

  /** The name of the form that makes a key. */
  public String getForm() {
    if (form == null) {
      form = deeds.open();
    }
    return form;
  }

  public void setForm(String form) {
    this.form = form;
  }

  public String getNewClient() {
    return newClient;
  }

  public void setNewClient(String newClient) {
    this.newClient = newClient;
  }

  public String getNewTenant() {
    return newTenant;
  }

  public void setNewTenant(String newTenant) {
    this.newTenant = newTenant;
  }

  /** By role. */
  public Map<String, Boolean> getTicked() {
    return ticked;
  }

  public String getLastDay() {
    return lastDay;
  }

  public void setLastDay(String lastDay) {
    this.lastDay = lastDay;
  }
}
