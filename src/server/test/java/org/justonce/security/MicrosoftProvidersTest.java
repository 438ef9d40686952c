package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.justonce.security.StandInIssuer.assertRejected;

import java.io.IOException;
import java.text.ParseException;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests the documented sign-on settings for Entra ID and AD FS. ~ is the stub's base URL. */
class MicrosoftProvidersTest {
  @AutoClose private final StandInIssuer idp;

  MicrosoftProvidersTest() throws IOException {
    idp = new StandInIssuer();
  }

  @Nested
  class EntraId {
    private static final String V1_ISSUER = "https://sts.windows.net/t1/";
    private static final String ID_TOKEN =
        """
        {'ver':'2.0','iss':'~/t1/v2.0','aud':'console','sub':'pairwise-1','tid':'t1','oid':'o1',
         'preferred_username':'ann@example.com','groups':['0a1b']}""";
    private static final String USER_TOKEN =
        """
        {'ver':'1.0','iss':'https://sts.windows.net/t1/','aud':'api://orders','sub':'pairwise-2',
         'tid':'t1','oid':'o1','appid':'cli','upn':'ann@example.com','scp':'user_impersonation',
         'groups':['0a1b']}""";
    private static final String SERVICE_TOKEN =
        """
        {'ver':'1.0','iss':'https://sts.windows.net/t1/','aud':'api://orders','sub':'o2','tid':'t1',
         'oid':'o2','appid':'shop','appidacr':'1','roles':['Orders.Place']}""";
    private static final String GROUP_OVERAGE =
        """
        {'groups':null,'_claim_names':{'groups':'src1'},
         '_claim_sources':{'src1':{'endpoint':'~/getMemberObjects'}}}""";

    @BeforeEach
    void configure() throws ParseException {
      idp.publishDiscovery(
          "/t1/v2.0",
          """
          {'subject_types_supported':['pairwise'],'end_session_endpoint':'~/logout',
           'tenant_region_scope':null,'request_uri_parameter_supported':false}""");
      idp.setJwsHeader("{'typ':'JWT','alg':'RS256','x5t':'k1','kid':'k1'}");
      idp.configure("access-token-issuer", V1_ISSUER);
      idp.configure("audience", "api://orders");
      idp.configure("groups-claim", "groups, roles");
      idp.configure("groups", "0a1b=support@acme,Orders.Place=orders@acme,Refunds=finance");
    }

    @Test
    void peopleAndServicesCallWithV1Tokens() throws Exception {
      ApiClient ann = idp.logIn(ID_TOKEN).client();

      assertThat(ann.roles()).containsExactly("support");
      assertThat(idp.authenticate(USER_TOKEN).isSamePersonAs(ann.person())).isTrue();
      assertThat(idp.authenticate(SERVICE_TOKEN).roles()).containsExactly("orders");
    }

    @Test
    void v2TokensNeedNoSecondIssuerAndV1TokensDo() throws Exception {
      idp.configure("access-token-issuer", null);
      idp.configure("audience", "9f8e");

      assertThat(
              idp.authenticate(USER_TOKEN, "{'ver':'2.0','iss':'~/t1/v2.0','aud':'9f8e'}").roles())
          .containsExactly("support");
      assertRejected(
          () -> idp.authenticate(USER_TOKEN, "{'aud':'9f8e'}"),
          V1_ISSUER,
          idp.expandJson("~/t1/v2.0"));
    }

    /** All tenants of Entra ID share their signing keys. */
    @Test
    void anotherTenantIsRejected() {
      assertRejected(
          () -> idp.authenticate(SERVICE_TOKEN, "{'iss':'https://sts.windows.net/t2/'}"),
          V1_ISSUER,
          "/t2/");
      assertRejected(() -> idp.logIn(ID_TOKEN, "{'iss':'~/t2/v2.0'}"), "/t1/v2.0", "/t2/v2.0");
      assertRejected(
          () -> idp.logIn(ID_TOKEN, "{'iss':'" + V1_ISSUER + "'}"), V1_ISSUER, "/t1/v2.0");
    }

    @Test
    void discoveryRejectsTheMultiTenantIssuer() throws ParseException {
      idp.publishDiscovery("/common/v2.0", "{'issuer':'~/{tenantid}/v2.0'}");

      assertThatThrownBy(idp::discover)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("{tenantid}");
    }

    /** Entra ID omits groups if there are too many, and an omitted group may limit the tenant. */
    @Test
    void groupOverageIsRejectedUnlessTheGroupsClaimIsUnused() throws Exception {
      String role = "{'roles':['Refunds']}";

      assertRejected(() -> idp.logIn(ID_TOKEN, GROUP_OVERAGE), "overage", "ann@example.com");
      assertRejected(() -> idp.authenticate(USER_TOKEN, GROUP_OVERAGE, role), "overage");
      assertRejected(
          () -> idp.authenticate(USER_TOKEN, "{'groups':null,'hasgroups':true}", role), "overage");
      idp.configure("groups-claim", "roles");
      assertThat(idp.authenticate(USER_TOKEN, GROUP_OVERAGE, role).roles())
          .containsExactly("finance");
    }
  }

  @Nested
  class AdFs {
    private static final String TRUST_ISSUER = "http://fs.example.com/adfs/services/trust";
    private static final String ID_TOKEN =
        """
        {'iss':'~/adfs','aud':'console','sub':'cGFpcndpc2U=','upn':'Ann@example.com',
         'unique_name':'CORP\\\\ann','group':'CN=Help Desk,OU=finance,DC=example'}""";
    private static final String SERVICE_TOKEN =
        """
        {'iss':'http://fs.example.com/adfs/services/trust','aud':'urn:justonce','appid':'shop',
         'apptype':'Confidential','auth_time':'2026-01-05T08:27:46.918Z','ver':'1.0'}""";
    private static final String USER_TOKEN =
        """
        {'appid':'cli','upn':'ann@example.com',
         'group':['Domain Users','CN=Help Desk,OU=finance,DC=example']}""";

    @BeforeEach
    void configure() throws ParseException {
      idp.publishDiscovery(
          "/adfs",
          "{'access_token_issuer':'%s','subject_types_supported':['pairwise']}"
              .formatted(TRUST_ISSUER));
      idp.setJwsHeader("{'typ':'JWT','alg':'RS256','x5t':'k1'}");
      idp.stub(
          "/userinfo",
          401,
          "",
          Map.of(
              "WWW-Authenticate",
              "Bearer error=\"invalid_token\", error_description=\"MSIS9921: \\u0027urn:justonce\\u0027\""));
      idp.configure("access-token-issuer", TRUST_ISSUER);
      idp.configure("audience", "urn:justonce");
      idp.configure("person-claim", "upn,appid");
      idp.configure("groups-claim", "group,appid");
      idp.configure(
          "groups", "shop=orders@acme, 'CN=Help Desk,OU=finance,DC=example'=support@acme");
    }

    @Test
    void thePersonClaimStandsInForTheSubject() throws Exception {
      ApiClient ann = idp.logIn(ID_TOKEN).client();

      assertThat(ann.roles()).containsExactly("support");
      assertThat(idp.authenticate(SERVICE_TOKEN, USER_TOKEN))
          .returns(ann.roles(), ApiClient::roles)
          .returns("ann@example.com", ApiClient::name)
          .matches(caller -> caller.isSamePersonAs(ann.person()));
      assertThat(idp.authenticate(SERVICE_TOKEN))
          .returns("shop", ApiClient::name)
          .returns("acme", ApiClient::tenant)
          .matches(caller -> !caller.isSamePersonAs(ann.person()));
    }

    @Test
    void aTokenNeedsASubjectUnlessPersonClaimAndAccessTokenIssuerAreSet() {
      idp.configure("person-claim", null);
      assertRejected(() -> idp.authenticate(SERVICE_TOKEN), "no sub");
      idp.configure("person-claim", "appid");
      idp.configure("access-token-issuer", null);
      assertRejected(() -> idp.authenticate(SERVICE_TOKEN, "{'iss':'~/adfs'}"), "no sub");
    }

    @Test
    void eachKindOfTokenHasOneIssuer() {
      assertRejected(() -> idp.authenticate(ID_TOKEN, "{'aud':'urn:justonce'}"), TRUST_ISSUER);
      idp.configure("access-token-issuer", null);
      assertRejected(
          () -> idp.authenticate(SERVICE_TOKEN, "{'sub':'shop'}"),
          TRUST_ISSUER,
          idp.expandJson("~/adfs"));
    }
  }
}
