package org.justonce.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.platform.CallerTenant;
import org.justonce.text.Sha256;
import org.justonce.text.StoredText;

/**
 * Maps the claims of an OpenID Connect token to a caller with roles and a tenant.
 *
 * @param groupClaims the claims that list groups; dots separate the names of nested claims
 * @param personClaims the claims that identify a person, in order of preference; if any are
 *     configured, each token must have one
 */
record GroupRoles(List<String> groupClaims, List<String> personClaims, List<Grant> grants) {
  private static final Pattern ENTRY = Pattern.compile("(?:^|,)((?:\\s*\"[^\"]+\"=)?[^,]*)");
  private static final Pattern GRANT = Pattern.compile("(.+)=([a-z-]+)(?:@(.{1,64}))?");

  /** Claims that are space-separated lists (RFC 8693, 4.2). Any other string is a single group. */
  private static final Set<String> SCOPE_CLAIMS = Set.of("scope", "scp");

  private static final int MAX_NAME_LENGTH = 64;

  /** The role that a group's members get, and the tenant that they are bound to, or null. */
  record Grant(String group, String role, String tenant) {}

  /** Reads a list such as {@code helpdesk=support@acme,"CN=Accounting,DC=example"=finance}. */
  static GroupRoles of(List<String> groupClaims, List<String> personClaims, String setting) {
    return new GroupRoles(
        groupClaims,
        personClaims,
        ENTRY.matcher(setting).results().map(entry -> parseGrant(entry.group(1))).toList());
  }

  private static Grant parseGrant(String text) {
    Matcher parts = GRANT.matcher(text.strip());
    if (!parts.matches() || !Roles.ALL.contains(parts.group(2))) {
      throw new IllegalArgumentException(
          "justonce.oidc.groups has '%s', but must have group=role or group=role@tenant, with one of the roles %s. Put a group with commas in double quotes"
              .formatted(text, Roles.ALL));
    }
    Grant grant =
        new Grant(
            parts.group(1).replaceFirst("^\"([^\"]+)\"$", "$1"), parts.group(2), parts.group(3));
    if (grant.tenant() == null
        ? Roles.OF_TENANTS.contains(grant.role())
        : Roles.conflictWithTenant(List.of(grant.role()), grant.tenant())
            || CallerTenant.isReserved(grant.tenant())) {
      throw new IllegalArgumentException(
          "justonce.oidc.groups has '%s', but the roles %s need a tenant, and ops cannot be bound to one"
              .formatted(text, Roles.OF_TENANTS));
    }
    return grant;
  }

  /** Needs the complete list of groups, because one group's tenant restricts all roles. */
  ApiClient callerOf(Map<String, Object> claims) throws SignOnException {
    List<Grant> matchingGrants = grantsOf(UnverifiedAddresses.removeFrom(claims));
    List<String> tenants = tenantsOf(matchingGrants);
    ApiClient caller =
        new ApiClient(
            nameIn(claims),
            tenants.isEmpty() ? null : tenants.get(0),
            matchingGrants.stream().map(Grant::role).collect(Collectors.toUnmodifiableSet()),
            ApiClient.personOfAccount(subjectsIn(claims), otherIdsIn(claims)),
            "single sign-on " + claims.get("sub"));
    if (emptyGroupClaims(claims).stream().anyMatch(claim -> isOverage(claim, claims))) {
      throw new SignOnException(
          caller,
          "The identity provider left the groups of %s out of the token (group overage). Have it send only the groups that are assigned to the application, or use app roles."
              .formatted(caller.name()));
    }
    if (tenants.size() > 1) {
      throw new SignOnException(
          caller,
          "The groups of %s name several tenants: %s. An account can have one, or all."
              .formatted(caller.name(), tenants));
    }
    List<String> claimedTenants = tenantsOf(grantsOf(claims));
    if (tenants.isEmpty() && !claimedTenants.isEmpty() && !matchingGrants.isEmpty()) {
      // Without the address, the other roles would apply to all tenants.
      throw new SignOnException(
          caller,
          "The address that limits %s to the tenant %s is not verified. Verify it at the identity provider."
              .formatted(caller.name(), claimedTenants.get(0)));
    }
    if (!personClaims.isEmpty() && personIn(claims).isEmpty()) {
      throw new SignOnException(
          caller,
          "The token needs the claim %s, with a string or number that identifies the person. An address must be verified."
              .formatted(String.join(" or ", personClaims)));
    }
    return caller;
  }

  private List<Grant> grantsOf(Map<String, Object> claims) {
    List<?> groups = groupClaims.stream().flatMap(claim -> groupsIn(claim, claims)).toList();
    return grants.stream().filter(grant -> groups.contains(grant.group())).toList();
  }

  private static List<String> tenantsOf(List<Grant> grants) {
    return grants.stream().map(Grant::tenant).filter(Objects::nonNull).distinct().toList();
  }

  /** Okta's access tokens have the login in {@code sub}, and the user's id in {@code uid}. */
  private static List<String> subjectsIn(Map<String, Object> claims) {
    String subject = String.valueOf(claims.get("sub"));
    return claims.containsKey("cid") && claims.get("uid") instanceof String user
        ? List.of(subject, user)
        : List.of(subject);
  }

  /**
   * Returns ids that identify a person even if {@code sub} differs per client, as in Microsoft
   * Entra ID. They omit the issuer, which differs between a tenant's v1 and v2 tokens.
   */
  private List<String> otherIdsIn(Map<String, Object> claims) {
    List<String> ids = new ArrayList<>();
    if (claims.get("tid") instanceof String tenant && claims.get("oid") instanceof String object) {
      ids.add("entra " + tenant + " " + object);
    }
    personIn(claims).ifPresent(person -> ids.add("claim " + person));
    return ids.stream().map(id -> id.toLowerCase(Locale.ROOT)).toList();
  }

  /** The value of the first person claim that the token has; empty if it identifies nobody. */
  Optional<String> personIn(Map<String, Object> claims) {
    return personClaims.stream()
        .map(claim -> valueOf(claim, UnverifiedAddresses.removeFrom(claims)))
        .filter(Objects::nonNull)
        .findFirst()
        .filter(value -> value instanceof String || value instanceof Number)
        .map(Object::toString)
        .filter(value -> !value.isBlank());
  }

  List<String> emptyGroupClaims(Map<String, Object> claims) {
    return groupClaims.stream()
        .filter(claim -> groupsIn(claim, claims).findAny().isEmpty())
        .toList();
  }

  /**
   * Whether the provider left the groups out of the token. Source: OpenID Connect Core, section
   * 5.6.2; {@code hasgroups} is Entra ID's short form.
   */
  private static boolean isOverage(String claim, Map<String, Object> claims) {
    return (claims.get("_claim_names") instanceof Map<?, ?> distributedClaims
            && distributedClaims.containsKey(claim))
        || (claim.equals("groups")
            && claims.get("hasgroups") instanceof Boolean hasGroups
            && hasGroups);
  }

  private static Stream<?> groupsIn(String claim, Map<String, Object> claims) {
    Object value = valueOf(claim, claims);
    if (value instanceof String scopes && SCOPE_CLAIMS.contains(claim)) {
      // a mapping may also name the whole string
      return Stream.concat(Stream.of(scopes), Stream.of(scopes.split(" ", -1)));
    }
    return value instanceof List<?> list
        ? list.stream().filter(Objects::nonNull)
        : Stream.ofNullable(value);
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
                    && !UnverifiedAddresses.include(claims, name)
                    && name.length() <= MAX_NAME_LENGTH
                    && StoredText.FORM.matcher(name).matches())
        .findFirst()
        .orElseGet(() -> Sha256.hex(String.valueOf(claims.get("sub"))));
  }
}
