package org.justonce.security;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;
import org.justonce.text.AsciiClass;

/** The text of an API key, which its client sends and nobody stores. */
public final class ApiKeyText {

  /** The characters of a Bearer token: RFC 6750, section 2.1. */
  private static final AsciiClass TOKEN = new AsciiClass("[A-Za-z0-9._~+/-]");

  private static final AsciiClass PADDING = new AsciiClass("=");

  /** Lets people, and programs that look for secrets in the wrong places, know one. */
  private static final String PREFIX = "jo_";

  private static final int RANDOM_BYTES = 32;
  private static final int LEAST = 32;
  private static final int MOST = 255;
  private static final Pattern ISSUED = Pattern.compile("\\b" + PREFIX + "[A-Za-z0-9_-]{43}");
  private static final SecureRandom RANDOM = new SecureRandom();

  private ApiKeyText() {}

  /** A new one of 256 random bits. */
  static String random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Whether the text holds what looks like a key that Justonce has made. */
  public static boolean standsIn(String text) {
    return ISSUED.matcher(text).find();
  }

  /** Whether a text that somebody has thought of can be a key: 32 to 255 characters of a token. */
  public static boolean isUsable(String text) {
    return text.length() >= LEAST && text.length() <= MOST && isToken(text);
  }

  /** Whether it is a Bearer token that may be a key: 1 to 255 characters, and any padding. */
  static boolean isToken(String text) {
    int length = TOKEN.endOfRun(text, 0);
    return length >= 1 && length <= MOST && PADDING.endOfRun(text, length) == text.length();
  }
}
