package org.justonce.endpoint;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.text.ParseException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.platform.Sha256;

/**
 * Encrypts what endpoints keep secret, as JWE with AES-256-GCM. The first key encrypts, and all
 * decrypt.
 */
final class SecretKeys {
  static final String SETTING = "justonce.secrets.keys";

  /** In place of a key: stores in clear text, while nodes without a key still run. */
  static final String PLAIN = "plain";

  /** No secret and no header begins so. */
  private static final String MARK = "$";

  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");
  private static volatile SecretKeys configured = new SecretKeys(PLAIN);

  private final Map<String, byte[]> byId = new HashMap<>();
  private final String firstId;

  private SecretKeys(String setting) {
    List<String> keys = Stream.of(setting.split(",", -1)).map(String::strip).toList();
    for (String key : keys) {
      if (KEY.matcher(key).matches()) {
        byId.put(id(key), Base64.getDecoder().decode(key));
      } else if (!key.equals(PLAIN)) {
        throw new IllegalArgumentException(
            SETTING
                + " must have keys of 32 bytes in Base64, separated by commas: openssl rand -base64 32");
      }
    }
    firstId = id(keys.get(0));
  }

  static void use(String setting) {
    configured = new SecretKeys(setting);
  }

  static SecretKeys configured() {
    return configured;
  }

  private static String id(String key) {
    return key.equals(PLAIN) ? PLAIN : Sha256.hex(key).substring(0, 8);
  }

  private static String idIn(String stored) {
    return stored.startsWith(MARK) ? stored.substring(1, stored.indexOf(MARK, 1)) : PLAIN;
  }

  /** Whether {@link #seal} would use the key that it has. */
  boolean isCurrent(String stored) {
    return stored == null || stored.isEmpty() || idIn(stored).equals(firstId);
  }

  String seal(String text) {
    if (text.isEmpty() || firstId.equals(PLAIN)) {
      return text;
    }
    JWEObject sealed =
        new JWEObject(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM), new Payload(text));
    try {
      sealed.encrypt(new DirectEncrypter(byId.get(firstId)));
    } catch (JOSEException e) {
      throw new IllegalStateException("Cannot encrypt a secret", e);
    }
    return MARK + firstId + MARK + sealed.serialize();
  }

  /** The text; null for null. */
  String open(String stored) {
    if (stored == null || !stored.startsWith(MARK)) {
      return stored;
    }
    byte[] key = byId.get(idIn(stored));
    if (key == null) {
      throw new IllegalArgumentException(
          SETTING
              + " lacks the key under which secrets of webhook endpoints are stored; its SHA-256 begins with "
              + idIn(stored));
    }
    try {
      JWEObject sealed = JWEObject.parse(stored.substring(stored.lastIndexOf(MARK) + 1));
      sealed.decrypt(new DirectDecrypter(key));
      return sealed.getPayload().toString();
    } catch (ParseException | JOSEException e) {
      throw new IllegalStateException("A stored secret is damaged", e);
    }
  }
}
