package org.justonce.idempotency.key;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class CredentialsTest {

  private static Map<String, List<String>> credentialsWith(X509Certificate... chain) {
    Object request =
        Proxy.newProxyInstance(
            CredentialsTest.class.getClassLoader(),
            new Class<?>[] {HttpServletRequest.class},
            (_, _, arguments) ->
                arguments != null && arguments[0].equals("jakarta.servlet.request.X509Certificate")
                    ? chain
                    : Collections.emptyEnumeration());
    return Credentials.of((HttpServletRequest) request, List.of("Idempotency-Key"));
  }

  @Test
  void aClientCertificateTellsCallersApart() throws GeneralSecurityException {
    TrustManagerFactory ofTheJdk =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    ofTheJdk.init((KeyStore) null);
    X509Certificate[] certificates =
        ((X509TrustManager) ofTheJdk.getTrustManagers()[0]).getAcceptedIssuers();

    assertThat(credentialsWith(certificates[0]))
        .isEqualTo(credentialsWith(certificates[0]))
        .isNotEqualTo(credentialsWith(certificates[1]))
        .isNotEqualTo(credentialsWith());
  }
}
