package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.text.ParseException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the roles and error messages of single sign-on logins. ~ is the stub issuer's URL. */
class CodeFlowTest {
  private static final String ID_TOKEN =
      "{'iss':'~','aud':'console','sub':'1','email':'ann@example.com'}";

  @AutoClose private final StandInIssuer idp;

  CodeFlowTest() throws IOException, ParseException {
    idp = new StandInIssuer();
    idp.publishDiscovery("", "{}");
    idp.configure(
        "groups", "desk=support@acme,other=viewer@globex,admins=ops,a b=viewer,money=finance");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups | domain admins  |
          groups | desk,admins    |
          scope  | desk,admins    |
          scope  | openid admins  | ops
          scp    | admins  openid | ops
          scope  | a b            | viewer
          """)
  void onlyScopesAreSplitAndOnlyAtSpaces(String claim, String value, String role) throws Exception {
    idp.configure("groups-claim", claim);

    assertThat(idp.logIn(ID_TOKEN, "{'%s':'%s'}".formatted(claim, value)).client().roles())
        .containsExactly(role == null ? new String[0] : new String[] {role});
  }

  @Test
  void claimsThatAreNotListedGiveNoRole() throws Exception {
    assertThat(idp.logIn(ID_TOKEN, "{'roles':['admins'],'scope':'admins'}").client().roles())
        .isEmpty();
  }

  @Test
  void aGroupThatOnlyUserInfoHasLimitsTheRolesOfAnotherClaim() throws Exception {
    idp.configure("groups-claim", "roles,groups");
    idp.stub("/userinfo", 200, "{'sub':'1','groups':['desk']}");

    assertThat(idp.logIn(ID_TOKEN, "{'roles':['money']}").client().tenant()).isEqualTo("acme");
  }

  @Test
  void userInfoAboutSomebodyElseIsIgnored() throws Exception {
    idp.stub("/userinfo", 200, "{'sub':'2','groups':['admins']}");

    assertThat(idp.logIn(ID_TOKEN).client().roles()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void nobodyLogsInWithPartOfTheirGroupsWhileUserInfoIsDown(int status) {
    idp.configure("groups-claim", "roles,groups");
    idp.stub("/userinfo", status, "");

    assertThatThrownBy(() -> idp.logIn(ID_TOKEN, "{'roles':['money']}"))
        .isInstanceOf(IOException.class);
  }

  @Test
  void theProvidersDescriptionIsShownInOneShortLine() {
    idp.stub(
        "/token",
        401,
        "{'error':'invalid_client','error_description':'The secret has expired.\\r\\n\\'é\\'%s'}"
            .formatted("x".repeat(5_000)));

    assertThatThrownBy(
            () -> new CodeFlow(idp.discover(), StandInIssuer.CONSOLE_URL, "s").finish("c"))
        .isInstanceOf(SignOnException.class)
        .message()
        .contains("invalid_client", "The secret has expired.")
        .hasLineCount(1)
        .hasSizeLessThanOrEqualTo(500);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'groups':['desk','other'],'upn':'ann'}",
        "{'_claim_names':{'groups':'src1'},'upn':'ann'}",
        "{'groups':['desk']}"
      })
  void aRejectedLoginNamesItsAccount(String claims) {
    idp.configure("person-claim", "upn");

    assertThatThrownBy(() -> idp.logIn(ID_TOKEN, claims))
        .isInstanceOfSatisfying(
            SignOnException.class,
            failure -> assertThat(failure.account().name()).isEqualTo("ann@example.com"));
  }

  @Test
  void aForgedIssuerCannotHideTheExpectedOneOrAddLines() {
    assertThatThrownBy(
            () -> idp.authenticate(ID_TOKEN, "{'iss':'a\\nb%s'}".formatted("x".repeat(5_000))))
        .isInstanceOf(SignOnException.class)
        .message()
        .contains(idp.expandJson("~"), "a bxxx")
        .hasLineCount(1)
        .hasSizeLessThanOrEqualTo(500);
  }
}
