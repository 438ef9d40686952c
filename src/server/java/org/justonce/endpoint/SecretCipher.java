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
import org.justonce.text.Sha256;

/**
 * Encrypts the stored secrets and headers of webhook endpoints, as JWE with AES-256-GCM. The first
 * configured key encrypts, and any configured key can decrypt.
 */
final class SecretCipher {
  static final String SETTING = "justonce.secrets.keys";

  /** A pseudo key that stores plain text, for use while nodes without a key are still running. */
  static final String PLAIN = "plain";

  /** Encrypted values are stored as {@code $keyId$jwe}. No plain value begins with "$". */
  private static final String DELIMITER = "$";

  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");
  private static volatile SecretCipher configured = new SecretCipher(PLAIN);

  private final Map<String, byte[]> keysById = new HashMap<>();
  private final String currentKeyId;

  SecretCipher(String setting) {
    List<String> keys = Stream.of(setting.split(",", -1)).map(String::strip).toList();
    for (String key : keys) {
      if (KEY.matcher(key).matches()) {
        keysById.put(id(key), Base64.getDecoder().decode(key));
      } else if (!key.equals(PLAIN)) {
        throw new IllegalArgumentException(
            SETTING
                + " must have keys of 32 bytes in Base64, separated by commas: openssl rand -base64 32");
      }
    }
    currentKeyId = id(keys.get(0));
  }

  static void configure(String setting) {
    configured = new SecretCipher(setting);
  }

  static SecretCipher configured() {
    return configured;
  }

  private static String id(String key) {
    return key.equals(PLAIN) ? PLAIN : Sha256.hex(key).substring(0, 8);
  }

  private static String keyIdOf(String stored) {
    return stored.startsWith(DELIMITER) ? stored.substring(1, stored.indexOf(DELIMITER, 1)) : PLAIN;
  }

  /** Whether the stored value is empty or already uses the current key. */
  boolean isCurrent(String stored) {
    return stored == null || stored.isEmpty() || keyIdOf(stored).equals(currentKeyId);
  }

  String encrypt(String text) {
    if (text.isEmpty() || currentKeyId.equals(PLAIN)) {
      return text;
    }
    JWEObject jwe =
        new JWEObject(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM), new Payload(text));
    try {
      jwe.encrypt(new DirectEncrypter(keysById.get(currentKeyId)));
    } catch (JOSEException e) {
      throw new IllegalStateException("Cannot encrypt a secret", e);
    }
    return DELIMITER + currentKeyId + DELIMITER + jwe.serialize();
  }

  /** Decrypts a stored value. A null or unencrypted value is returned unchanged. */
  String decrypt(String stored) {
    if (stored == null || !stored.startsWith(DELIMITER)) {
      return stored;
    }
    byte[] key = keysById.get(keyIdOf(stored));
    if (key == null) {
      throw new IllegalArgumentException(
          SETTING
              + " lacks the key under which secrets of webhook endpoints are stored; its SHA-256 begins with "
              + keyIdOf(stored));
    }
    try {
      JWEObject jwe = JWEObject.parse(stored.substring(stored.lastIndexOf(DELIMITER) + 1));
      jwe.decrypt(new DirectDecrypter(key));
      return jwe.getPayload().toString();
    } catch (ParseException | JOSEException e) {
      throw new IllegalStateException("A stored secret is damaged", e);
    }
  }
}
