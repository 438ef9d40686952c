package org.justonce.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Sha256;
import org.justonce.platform.StoredText;

/**
 * Makes a caller of the claims of a token.
 *
 * @param claim that has the groups; dots lead into objects
 * @param personClaim that tells who the person is, likewise; if it is set, each token must have it
 */
record GroupRoles(String claim, Optional<String> personClaim, List<Grant> grants) {
  private static final Pattern GRANT = Pattern.compile("(.+)=([a-z-]+)(?:@(.{1,64}))?");
  private static final int LONGEST_NAME = 64;

  /** What the members of a group get; the tenant is null for none. */
  record Grant(String group, String role, String tenant) {}

  /** Reads a list such as {@code helpdesk=support@acme,accounting=finance}. */
  static GroupRoles of(String claim, Optional<String> personClaim, String setting) {
    return new GroupRoles(
        claim, personClaim, Stream.of(setting.split(",", -1)).map(GroupRoles::grant).toList());
  }

  private static Grant grant(String text) {
    Matcher parts = GRANT.matcher(text.strip());
    if (!parts.matches() || !Roles.ALL.contains(parts.group(2))) {
      throw new IllegalArgumentException(
          "justonce.oidc.groups has '%s', but must have group=role or group=role@tenant, with one of the roles %s"
              .formatted(text, Roles.ALL));
    }
    Grant grant = new Grant(parts.group(1), parts.group(2), parts.group(3));
    if (grant.tenant() == null
        ? Roles.OF_TENANTS.contains(grant.role())
        : grant.role().equals(Roles.OPS) || CallerTenant.isReserved(grant.tenant())) {
      throw new IllegalArgumentException(
          "justonce.oidc.groups has '%s', but the roles %s need a tenant, and ops cannot be bound to one"
              .formatted(text, Roles.OF_TENANTS));
    }
    return grant;
  }

  /** The tenant of one group binds the roles of all. */
  ApiClient callerOf(Map<String, Object> claims) throws SignOnException {
    List<?> groups = groupsIn(claims);
    List<Grant> own = grants.stream().filter(grant -> groups.contains(grant.group())).toList();
    List<String> tenants =
        own.stream().map(Grant::tenant).filter(Objects::nonNull).distinct().toList();
    String name = nameIn(claims);
    if (tenants.size() > 1) {
      throw new SignOnException(
          "The groups of %s name several tenants: %s. An account can have one, or all."
              .formatted(name, tenants));
    }
    String subject = String.valueOf(claims.get("sub"));
    return new ApiClient(
        name,
        tenants.isEmpty() ? null : tenants.get(0),
        own.stream().map(Grant::role).collect(Collectors.toUnmodifiableSet()),
        ApiClient.personOfAccount(subject, otherIdsIn(claims)),
        "single sign-on " + subject);
  }

  /**
   * What tells the person where {@code sub} differs from client to client, as in Microsoft Entra
   * ID. The issuer is no part of it: a tenant's v1 and v2 tokens have different ones.
   */
  private List<String> otherIdsIn(Map<String, Object> claims) throws SignOnException {
    List<String> ids = new ArrayList<>();
    if (claims.get("tid") instanceof String tenant && claims.get("oid") instanceof String object) {
      ids.add("entra " + tenant + " " + object);
    }
    if (personClaim.isPresent()) {
      Object value = valueOf(personClaim.get(), claims);
      if (!(value instanceof String || value instanceof Number) || value.toString().isBlank()) {
        throw new SignOnException(
            "The token needs the claim %s, with a string or number that identifies the person."
                .formatted(personClaim.get()));
      }
      ids.add("claim " + value);
    }
    return ids.stream().map(id -> id.toLowerCase(Locale.ROOT)).toList();
  }

  List<?> groupsIn(Map<String, Object> claims) {
    Object value = valueOf(claim, claims);
    return value instanceof List<?> list ? list : Stream.ofNullable(value).toList();
  }

  private static Object valueOf(String path, Map<String, Object> claims) {
    Object value = claims;
    for (String step : claims.containsKey(path) ? List.of(path) : List.of(path.split("\\.", -1))) {
      value = value instanceof Map<?, ?> object ? object.get(step) : null;
    }
    return value;
  }

  private static String nameIn(Map<String, Object> claims) {
    return Stream.of("preferred_username", "email", "sub")
        .map(claims::get)
        .filter(Objects::nonNull)
        .map(Object::toString)
        .filter(
            name ->
                !name.isEmpty()
                    && name.length() <= LONGEST_NAME
                    && StoredText.FORM.matcher(name).matches())
        .findFirst()
        .orElseGet(() -> Sha256.hex(String.valueOf(claims.get("sub"))));
  }
}
