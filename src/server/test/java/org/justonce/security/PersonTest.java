package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.justonce.admin.approval.Approval;
import org.justonce.text.Sha256;

/** Tests which accounts and API keys count as one person, so that self-approval is prevented. */
class PersonTest {
  private static final Map<String, Object> ANN_IN_CONSOLE = entraClaims("console-ann", "t", "ann");
  private static final Map<String, Object> ANN_BY_API = entraClaims("api-ann", "t", "ann");

  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "issuer", "https://id.example.com",
              "client-id", "console",
              "client-secret", "secret",
              "groups", "accounting=finance"));

  private static Map<String, Object> entraClaims(String sub, String tid, String oid) {
    return Map.of("sub", sub, "tid", tid, "oid", oid, "iss", "https://id.example.com/" + sub);
  }

  private ApiClient account(Map<String, Object> claims) throws SignOnException {
    return OidcSettings.read(
            name -> Optional.ofNullable(settings.get(name.replace("justonce.oidc.", ""))))
        .orElseThrow()
        .groups()
        .callerOf(claims);
  }

  private static ApiClient apiKeyOf(String personId) {
    return new ApiClient("script", null, Set.of(Roles.FINANCE), personId, "API key 1");
  }

  private static boolean isRequester(String requester, ApiClient caller) {
    return new Approval(
            "1",
            null,
            null,
            List.of(),
            false,
            null,
            "another name",
            requester,
            Instant.EPOCH,
            Approval.Status.WAITING,
            null,
            null,
            null)
        .mayHaveBeenRequestedBy(caller);
  }

  @Test
  void anEntraAccountIsOnePersonWhateverItsSubjectAndIssuer() throws SignOnException {
    String requester = account(ANN_IN_CONSOLE).person();

    assertThat(isRequester(requester, account(ANN_BY_API))).isTrue();
    assertThat(isRequester(requester, apiKeyOf(account(ANN_BY_API).person()))).isTrue();
  }

  @Test
  void otherAccountsAndKeysAreOtherPeople() throws SignOnException {
    String requester = account(ANN_IN_CONSOLE).person();

    assertThat(isRequester(requester, account(entraClaims("console-ben", "t", "ben")))).isFalse();
    assertThat(isRequester(requester, account(entraClaims("guest", "other", "ann")))).isFalse();
    assertThat(
            isRequester(
                account(Map.of("sub", "1", "tid", "t")).person(),
                account(Map.of("sub", "2", "tid", "t"))))
        .isFalse();
    assertThat(isRequester("key:Ann Smith", apiKeyOf("key:Ben Smith"))).isFalse();
  }

  @Test
  void theConfiguredClaimIdentifiesThePerson() throws SignOnException {
    settings.put("person-claim", "staff.login");
    String requester = account(Map.of("sub", "1", "staff", Map.of("login", "Ann"))).person();

    assertThat(isRequester(requester, account(Map.of("sub", "2", "staff.login", "ann")))).isTrue();
    assertThat(isRequester(requester, account(Map.of("sub", "3", "staff.login", 17L)))).isFalse();
  }

  @Test
  void aTokenWithoutASingleUsablePersonClaimIsRejected() {
    settings.put("person-claim", "upn");

    assertThat(
            List.<Map<String, Object>>of(
                ANN_BY_API,
                Map.of("sub", "1", "upn", " "),
                Map.of("sub", "1", "upn", true),
                Map.of("sub", "1", "upn", List.of("ann", "ben"))))
        .allSatisfy(
            claims ->
                assertThatThrownBy(() -> account(claims))
                    .isInstanceOf(SignOnException.class)
                    .hasMessageContaining("upn"));
  }

  @Test
  void requestsAndKeysFromTheFirstReleaseStillMatchTheirPerson() throws SignOnException {
    String legacyId = "oidc:" + Sha256.hex("console-ann");
    ApiClient ann = account(ANN_IN_CONSOLE);

    assertThat(isRequester(legacyId, ann)).as("old request, account").isTrue();
    assertThat(isRequester(legacyId, apiKeyOf(ann.person()))).as("old request, new key").isTrue();
    assertThat(isRequester(ann.person(), apiKeyOf(legacyId))).as("new request, old key").isTrue();
    assertThat(isRequester(legacyId, account(entraClaims("console-ben", "t", "ben")))).isFalse();
  }

  @Test
  void configuringAPersonClaimLaterKeepsExistingIdentities() throws SignOnException {
    String requester = account(ANN_IN_CONSOLE).person();
    settings.put("person-claim", "upn");
    ApiClient ann =
        account(
            Map.of(
                "sub", "api-ann", "tid", "t", "oid", "ann", "upn", "ann@t", "cid", "c", "uid",
                "u"));

    assertThat(isRequester(requester, ann)).isTrue();
    assertThat(ann.person()).as("fits its database columns").hasSizeLessThanOrEqualTo(300);
  }
}
