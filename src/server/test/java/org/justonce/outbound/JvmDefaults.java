package org.justonce.outbound;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestCertificate;

/** Replaces the JVM's default proxy and TLS context, until it is closed. */
public final class JvmDefaults implements AutoCloseable {

  private final ProxySelector originalProxies = ProxySelector.getDefault();
  private final SSLContext originalTls;

  public JvmDefaults() {
    try {
      originalTls = SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  public void useProxy(Receiver proxy) {
    ProxySelector.setDefault(
        ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port())));
  }

  /** Does what an application server does with the certificates in its keystore. */
  public void trust(TestCertificate certificate) {
    SSLContext.setDefault(TestCertificate.trusting(certificate.keystore()));
  }

  @Override
  public void close() {
    ProxySelector.setDefault(originalProxies);
    SSLContext.setDefault(originalTls);
  }
}
