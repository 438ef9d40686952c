package org.justonce.it.rig;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.justonce.fixture.ProcessEnd;

/**
 * A certificate of this machine that has signed itself, with its key.
 *
 * @param keystore both, as PKCS 12
 * @param certificate as PEM
 * @param key as PEM, for nobody else to read
 */
public record TestCertificate(Path keystore, Path certificate, Path key) {

  public static final String PASSWORD = "password-of-the-tests";

  private static final String ALIAS = "server";
  private static final Base64.Encoder PEM = Base64.getMimeEncoder(64, new byte[] {'\n'});

  /** Makes one beside the servers. */
  public static TestCertificate create(String name) {
    return create(name, ServerFolder.ofTests());
  }

  /** Makes one, with the JDK's own tool. */
  public static TestCertificate create(String name, Path folder) {
    TestCertificate made =
        new TestCertificate(
            folder.resolve(name + ".p12"),
            folder.resolve(name + ".crt"),
            folder.resolve(name + ".key"));
    try {
      Files.createDirectories(folder);
      for (Path file : new Path[] {made.keystore, made.certificate, made.key}) {
        Files.deleteIfExists(file);
      }
      made.makeKeystore();
      made.writePem();
      return made;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private void makeKeystore() throws IOException {
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                ALIAS,
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-validity",
                "2",
                "-dname",
                "CN=localhost",
                "-ext",
                "SAN=ip:127.0.0.1,dns:localhost",
                "-storetype",
                "PKCS12",
                "-keystore",
                keystore.toString(),
                "-storepass",
                PASSWORD)
            .redirectErrorStream(true)
            .start();
    String output = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
    ProcessEnd.await(keytool);
    if (keytool.exitValue() != 0) {
      throw new IllegalStateException("keytool has failed: " + output);
    }
  }

  private void writePem() throws IOException, GeneralSecurityException {
    KeyStore store = load();
    Files.writeString(certificate, pem("CERTIFICATE", store.getCertificate(ALIAS).getEncoded()));
    Files.createFile(
        key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(
        key, pem("PRIVATE KEY", store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded()));
  }

  private KeyStore load() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(keystore)) {
      store.load(in, PASSWORD.toCharArray());
    }
    return store;
  }

  private static String pem(String what, byte[] bytes) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(what, PEM.encodeToString(bytes));
  }

  /** What clients of a broker with this certificate need, as parameters of their connections. */
  public String ofBrokerClients() {
    return "sslEnabled=true;trustStorePath=" + keystore + ";trustStorePassword=" + PASSWORD;
  }

  /** Makes a user's home folder, where clients of PostgreSQL look for the certificate to trust. */
  public Path homeOfPostgresClients() {
    Path trusted = ServerFolder.ofTests().resolve("home/.postgresql/root.crt");
    try {
      Files.createDirectories(trusted.getParent());
      Files.copy(certificate, trusted, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ServerFolder.ofTests().resolve("home");
  }

  /** For a server that shows it. */
  public SSLContext serving() {
    try {
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(load(), PASSWORD.toCharArray());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** For clients that trust the keystore's certificate and no other. */
  public static SSLContext trusting(Path keystore) {
    try {
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      KeyStore own = new TestCertificate(keystore, null, null).load();
      trusted.load(null, null);
      trusted.setCertificateEntry(ALIAS, own.getCertificate(ALIAS));
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
