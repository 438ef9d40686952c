package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.security.NewApiKey;
import org.justonce.security.Roles;
import org.justonce.sql.StoredInstant;
import org.justonce.text.StoredText;

/**
 * The command to make an API key.
 *
 * @param reason in the operator's words, 1 to 1024 characters
 */
public record CreateApiKey(NewApiKey key, String reason, String operator) {

  private static final int MOST_ROLES = 9;

  private record Members(
      @NotNull @Size(min = 1, max = 64) @StoredText String client,
      @Size(min = 1, max = 64) @StoredText String tenant,
      @NotNull @Size(min = 1, max = MOST_ROLES) List<String> roles,
      @NotNull @Size(min = 1, max = 1024) @StoredText String reason) {}

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static CreateApiKey read(RequestDocument document, String operator) {
    Members members =
        new Members(
            document.text("client"),
            document.optionalText("tenant"),
            document.texts("roles", MOST_ROLES),
            document.text("reason"));
    document.check(members);
    if (isRight(document, "client") && members.client().isBlank()) {
      document.note("client", "form", "must contain visible characters");
    }
    if (members.roles().size() <= MOST_ROLES) {
      checkRoles(document, members.roles());
    }
    if (isRight(document, "tenant")) {
      checkTenant(document, members.tenant(), members.roles());
    }
    Instant expiresAt = TimestampField.readOptional(document, "expiresAt");
    if (expiresAt != null && !expiresAt.isAfter(StoredInstant.now())) {
      document.note("expiresAt", "range", "must be in the future");
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new CreateApiKey(
        new NewApiKey(
            members.client(),
            members.tenant(),
            members.roles(),
            expiresAt,
            CurrentCaller.find().orElse(null)),
        members.reason(),
        operator);
  }

  private static boolean isRight(RequestDocument document, String member) {
    return document.errors().stream().noneMatch(error -> error.field().equals(member));
  }

  private static void checkRoles(RequestDocument document, List<String> roles) {
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < roles.size(); i++) {
      String role = roles.get(i);
      if (role != null && !Roles.ALL.contains(role)) {
        document.noteItem("roles", i, "form", "must be one of " + String.join(", ", Roles.ALL));
      } else if (role != null && !seen.add(role)) {
        document.noteItem("roles", i, "duplicate", "is listed twice");
      }
    }
  }

  private static void checkTenant(RequestDocument document, String tenant, List<String> roles) {
    if (tenant == null && Roles.OF_TENANTS.stream().anyMatch(roles::contains)) {
      document.note(
          "tenant", "required", "is required for the roles " + String.join(", ", Roles.OF_TENANTS));
    }
    if (Roles.conflictWithTenant(roles, tenant)) {
      document.note("tenant", "form", Roles.TENANT_CONFLICT);
    } else if (tenant != null && CallerTenant.isReserved(tenant)) {
      document.note(
          "tenant", "form", "must not start with user: or consist of 64 hexadecimal digits");
    }
  }
}
