package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.security.StandInIssuer.assertRejected;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.io.IOException;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests the documented settings for Cognito, Okta, Auth0 and Google. ~ is the stub's base URL. */
class IdentityProvidersTest {
  @AutoClose private final StandInIssuer idp;

  IdentityProvidersTest() throws IOException {
    idp = new StandInIssuer();
  }

  private static Map<String, List<String>> logoutParameters(CodeFlow.Login login) {
    return URLUtils.parseParameters(login.logoutUri().getRawQuery());
  }

  @Nested
  class Cognito {
    private static final String ID_TOKEN =
        """
        {'iss':'~/eu-west-1_a','aud':'console','token_use':'id','sub':'u1','cognito:username':'ann',
         'email':'ann@example.com','cognito:groups':['accounting']}""";
    private static final String SERVICE_TOKEN =
        """
        {'iss':'~/eu-west-1_a','client_id':'shop','sub':'shop','token_use':'access','version':2,
         'scope':'justonce/orders justonce/payments'}""";

    @BeforeEach
    void configure() throws ParseException {
      idp.publishDiscovery("/eu-west-1_a", "{'end_session_endpoint':'~/logout'}");
      idp.stub("/userinfo", 200, "{'sub':'u1','email_verified':'true','username':'ann'}");
      idp.configure("api-clients", "cli, shop");
      idp.configure("groups-claim", "cognito:groups,scope");
      idp.configure(
          "groups",
          "accounting=finance,justonce/orders=orders@acme,justonce/payments=payments@acme");
    }

    @Test
    void aListedClientNeedsNoAudience() throws Exception {
      assertThat(idp.authenticate(SERVICE_TOKEN).roles())
          .containsExactlyInAnyOrder("orders", "payments");
      assertThat(
              idp.authenticate(
                      SERVICE_TOKEN,
                      "{'client_id':'cli','scope':'openid','cognito:groups':['accounting']}")
                  .roles())
          .containsExactly("finance");
    }

    @Test
    void otherClientsAudiencesAndIdTokensAreRejected() {
      assertRejected(
          () -> idp.authenticate(SERVICE_TOKEN, "{'client_id':'game'}"), "game", "api-clients");
      assertRejected(() -> idp.authenticate(SERVICE_TOKEN, "{'client_id':null}"), "api-clients");
      assertRejected(
          () -> idp.authenticate(SERVICE_TOKEN, "{'aud':'other-api'}"),
          "other-api",
          "justonce-api");
      assertRejected(() -> idp.authenticate(ID_TOKEN, "{'aud':'shop'}"), "shop", "justonce-api");
      idp.configure("api-clients", null);
      idp.configure("audience", "shop");
      assertRejected(() -> idp.authenticate(SERVICE_TOKEN), "api-clients");
    }

    @Test
    void logoutHasCognitosOwnParameters() throws Exception {
      assertThat(logoutParameters(idp.logIn(ID_TOKEN)))
          .isEqualTo(
              Map.of(
                  "client_id", List.of("console"),
                  "logout_uri", List.of(StandInIssuer.CONSOLE_URL + "/admin/login.xhtml")));
    }
  }

  @Nested
  class Okta {
    private static final String ID_TOKEN =
        "{'ver':1,'iss':'~/oauth2/default','aud':'console','sub':'00u1','amr':['pwd']}";
    private static final String SERVICE_TOKEN =
        """
        {'ver':1,'iss':'~/oauth2/default','aud':'api://default','sub':'0oa1','cid':'0oa1',
         'scp':['orders.place']}""";

    @BeforeEach
    void configure() throws ParseException {
      idp.publishDiscovery("/oauth2/default", "{'end_session_endpoint':'~/logout'}");
      idp.stub("/userinfo", 200, "{'sub':'00u1','groups':['Everyone','Accounting']}");
      idp.configure("audience", "api://default");
      idp.configure("groups-claim", "groups,scp");
      idp.configure("groups", "Accounting=finance,orders.place=orders@acme");
    }

    @Test
    void groupsComeFromUserInfoAndAServiceHasScopes() throws Exception {
      CodeFlow.Login ann = idp.logIn(ID_TOKEN);

      assertThat(ann.client().roles()).containsExactly("finance");
      assertThat(logoutParameters(ann))
          .containsOnlyKeys("id_token_hint", "post_logout_redirect_uri");
      assertThat(idp.authenticate(SERVICE_TOKEN).roles()).containsExactly("orders");
    }

    @Test
    void anAccessTokensUidIsTheIdTokensSubject() throws Exception {
      String ann = idp.logIn(ID_TOKEN).client().person();

      assertThat(
              idp.authenticate(SERVICE_TOKEN, "{'sub':'ann@example.com','uid':'00u1'}")
                  .isSamePersonAs(ann))
          .isTrue();
      assertThat(
              idp.authenticate(SERVICE_TOKEN, "{'sub':'ben@example.com','uid':'00u2'}")
                  .isSamePersonAs(ann))
          .isFalse();
      assertThat(idp.authenticate(SERVICE_TOKEN, "{'sub':'00u1','uid':'00u1'}").person())
          .isEqualTo(ann);
    }

    @Test
    void aTokenOfTheOrgServerIsRejectedForItsIssuer() {
      idp.setJwsHeader("{'alg':'RS256','kid':'not-published'}");

      assertRejected(
          () -> idp.authenticate(SERVICE_TOKEN, "{'iss':'~','aud':'~'}"), "iss", "/oauth2/default");
    }
  }

  @Nested
  class Auth0 {
    private static final String ROLES_CLAIM = "{'https://example.com/roles':['Accounting']}";

    @BeforeEach
    void configure() throws ParseException {
      idp.publishDiscovery("/", "{'end_session_endpoint':'~/oidc/logout'}");
      idp.stub("/userinfo", 200, "{'sub':'auth0|1','updated_at':'2026-01-05T08:27:46.918Z'}");
      idp.configure("groups-claim", "https://example.com/roles,permissions");
      idp.configure("groups", "Accounting=finance,place:orders=orders@acme");
    }

    @Test
    void peopleGetRolesFromANamespacedClaimAndServicesFromPermissions() throws Exception {
      String ann = "{'iss':'~/','sub':'auth0|1','aud':'console'}";
      String serviceToken =
          """
          {'iss':'~/','sub':'shop@clients','aud':'justonce-api','azp':'shop',
           'gty':'client-credentials','permissions':['place:orders']}""";

      assertThat(idp.logIn(ann, ROLES_CLAIM).client().roles()).containsExactly("finance");
      assertThat(idp.authenticate(serviceToken).roles()).containsExactly("orders");
      idp.setJwsHeader("{'typ':'at+jwt','alg':'RS256','kid':'k1'}");
      assertThat(
              idp.authenticate(ann, ROLES_CLAIM, "{'aud':['justonce-api','~/userinfo']}").roles())
          .containsExactly("finance");
    }

    @Test
    void anIssuerWithoutItsTrailingSlashIsExplained() {
      idp.configure("issuer", "~");

      assertThatThrownBy(idp::discover)
          .hasMessageContainingAll(
              "'" + idp.expandJson("~/") + "'", "'" + idp.expandJson("~") + "'");
    }
  }

  @Test
  void aGoogleAccountGetsItsRolesByEmailAddress() throws Exception {
    idp.publishDiscovery("", "{}");
    idp.configure("groups-claim", "email");
    idp.configure("groups", "ann@example.com=support@acme");

    CodeFlow.Login ann =
        idp.logIn(
            "{'iss':'~','aud':'console','azp':'console','sub':'1','email':'ann@example.com'}");

    assertThat(ann.client().roles()).containsExactly("support");
    assertThat(ann.logoutUri()).isNull();
  }
}
