package org.justonce.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the URL that ends the session at the identity provider. */
class LogoutTest {
  private static final String ID_TOKEN = "{'iss':'~','aud':'console','sub':'1'}";
  private static final String SIXTY_GROUPS =
      IntStream.range(0, 60)
          .mapToObj("'00000000-0000-4000-8000-%012d'"::formatted)
          .collect(Collectors.joining(",", "{'groups':[", "]}"));

  @AutoClose private final StandInIssuer idp;

  LogoutTest() throws IOException, ParseException {
    idp = new StandInIssuer();
    idp.publishDiscovery("", "{'end_session_endpoint':'~/logout?policy=staff'}");
    idp.configure("groups", "admins=ops");
  }

  private static Map<String, List<String>> parametersOf(URI uri) {
    return URLUtils.parseParameters(uri.getRawQuery());
  }

  @Test
  void aShortIdTokenIsSentAsTheHint() throws Exception {
    assertThat(parametersOf(idp.logIn(ID_TOKEN).logoutUri()))
        .containsOnlyKeys("policy", "id_token_hint", "post_logout_redirect_uri");
  }

  @Test
  void theClientIdReplacesALongIdToken() throws Exception {
    assertThat(parametersOf(idp.logIn(ID_TOKEN, SIXTY_GROUPS, "{'ver':'2.0'}").logoutUri()))
        .isEqualTo(
            Map.of(
                "policy", List.of("staff"),
                "client_id", List.of("console"),
                "post_logout_redirect_uri",
                    List.of(StandInIssuer.CONSOLE_URL + "/admin/login.xhtml")));
  }

  @Test
  void oktaGetsEvenALongIdTokenBecauseItRequiresTheHint() throws Exception {
    assertThat(parametersOf(idp.logIn(ID_TOKEN, SIXTY_GROUPS, "{'ver':1}").logoutUri()))
        .containsKey("id_token_hint");
  }
}
