package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.security.StandInIssuer.assertRejected;

import java.io.IOException;
import java.text.ParseException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.platform.CallerTenant;

/** Tests tokens whose e-mail address or phone number the provider marks as not verified. */
class UnverifiedAddressesTest {
  private static final String ID_TOKEN = "{'iss':'~','aud':'console','sub':'1'}";
  private static final String ACCESS_TOKEN = "{'iss':'~','aud':'justonce-api','sub':'1'}";
  private static final String UNVERIFIED = "{'email':'ann@example.com','email_verified':false}";

  @AutoClose private final StandInIssuer idp;

  UnverifiedAddressesTest() throws IOException, ParseException {
    idp = new StandInIssuer();
    idp.publishDiscovery("", "{}");
    idp.configure("groups-claim", "email,phone_number,profile.email,groups");
    idp.configure(
        "groups", "ann@example.com=ops,+4930=ops,bob@example.com=viewer@acme,money=finance");
  }

  private List<ApiClient> inConsoleAndApi(String claims) throws Exception {
    return List.of(idp.logIn(ID_TOKEN, claims).client(), idp.authenticate(ACCESS_TOKEN, claims));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        UNVERIFIED,
        "{'email':'ann@example.com','email_verified':'false'}",
        "{'email':'ann@example.com','email_verified':'False'}",
        "{'email':'ann@example.com','email_verified':false,'preferred_username':'Ann@example.com'}",
        "{'phone_number':'+4930','phone_number_verified':false,'email_verified':true}",
        "{'profile':{'email':'ann@example.com','email_verified':false}}"
      })
  void anUnverifiedAddressGivesNoRoleNoNameAndNoKeys(String claims) throws Exception {
    assertThat(inConsoleAndApi(claims))
        .allSatisfy(
            caller -> {
              assertThat(caller.roles()).isEmpty();
              assertThat(caller.name()).isEqualTo("1");
              assertThat(caller.keyScope()).isEqualTo(CallerTenant.scopeOf("1"));
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'email':'ann@example.com'}",
        "{'email':'ann@example.com','email_verified':true,'phone_number_verified':false}",
        "{'email':'ann@example.com','email_verified':'true'}"
      })
  void anAddressThatIsVerifiedOrNotMarkedCounts(String claims) throws Exception {
    assertThat(inConsoleAndApi(claims))
        .allSatisfy(
            caller -> {
              assertThat(caller.roles()).containsExactly("ops");
              assertThat(caller.name()).isEqualTo("ann@example.com");
            });
  }

  @Test
  void otherClaimsStillCount() throws Exception {
    ApiClient caller =
        idp.authenticate(ACCESS_TOKEN, UNVERIFIED, "{'groups':['money'],'preferred_username':'a'}");

    assertThat(caller.roles()).containsExactly("finance");
    assertThat(caller.name()).isEqualTo("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{'email_verified':true}", "{'email':'ann@example.com'}"})
  void anAddressThatUserInfoMarksAsUnverifiedGivesNoRole(String idTokenClaims) throws Exception {
    idp.stub("/userinfo", 200, "{'sub':'1','email':'ann@example.com','email_verified':false}");

    assertThat(idp.logIn(ID_TOKEN, idTokenClaims).client().roles()).isEmpty();
  }

  @Test
  void anUnverifiedAddressIdentifiesNoPerson() {
    idp.configure("person-claim", "email");

    assertRejected(() -> idp.logIn(ID_TOKEN, UNVERIFIED), "email", "verified");
    assertRejected(() -> idp.authenticate(ACCESS_TOKEN, UNVERIFIED), "email", "verified");
  }

  @Test
  void anUnverifiedAddressDoesNotStandInForAMissingSubject() {
    idp.configure("person-claim", "email");
    idp.configure("access-token-issuer", "~");

    assertRejected(() -> idp.authenticate(ACCESS_TOKEN, UNVERIFIED, "{'sub':null}"), "no sub");
  }

  @Test
  void anAccountIsNotFreedFromTheTenantOfItsUnverifiedAddress() {
    String bob = "{'email':'bob@example.com','email_verified':false,'groups':['money']}";

    assertRejected(() -> idp.authenticate(ACCESS_TOKEN, bob), "acme", "verified");
  }
}
