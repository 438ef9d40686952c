package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.spreadsheet.TableProblem.Code;
import org.mozilla.universalchardet.UniversalDetector;

/** The character encoding of a text file, and the length of its byte order mark (BOM) in bytes. */
record TextEncoding(Charset charset, int bomLength) {

  private static final String MAC_ROMAN = "x-MacRoman";

  /** These charsets are always scored, because {@link UniversalDetector} often misses them. */
  private static final List<Charset> WESTERN_CHARSETS =
      Stream.of("windows-1252", "ISO-8859-15", MAC_ROMAN).map(Charset::forName).toList();

  private static final int PREFIX_BYTES = 4096;

  /**
   * Takes the encoding from the BOM, else from the user's choice (if not null), else detects it.
   *
   * @throws TableException if the encoding cannot be detected
   */
  static TextEncoding detect(Path file, Charset chosenCharset) throws IOException {
    byte[] prefix = readPrefix(file);
    if (startsWith(prefix, 0xEF, 0xBB, 0xBF)) {
      return new TextEncoding(UTF_8, 3);
    }
    if (startsWith(prefix, 0xFF, 0xFE)) {
      return new TextEncoding(UTF_16LE, 2);
    }
    if (startsWith(prefix, 0xFE, 0xFF)) {
      return new TextEncoding(UTF_16BE, 2);
    }
    if (chosenCharset != null) {
      return new TextEncoding(chosenCharset, 0);
    }
    Charset utf16 = detectUtf16(prefix);
    return new TextEncoding(utf16 == null ? detectUtf8OrLegacy(file) : utf16, 0);
  }

  static byte[] readPrefix(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      return bytes.readNBytes(PREFIX_BYTES);
    }
  }

  private static boolean startsWith(byte[] prefix, int... bom) {
    for (int i = 0; i < bom.length; i++) {
      if (i >= prefix.length || Byte.toUnsignedInt(prefix[i]) != bom[i]) {
        return false;
      }
    }
    return true;
  }

  /** In UTF-16 one byte of each separator and digit is zero, always the first or the second. */
  private static Charset detectUtf16(byte[] prefix) {
    int[] zeros = new int[2];
    for (int i = 0; i < prefix.length; i++) {
      if (prefix[i] == 0) {
        zeros[i % 2]++;
      }
    }
    int maxZeros = Math.max(zeros[0], zeros[1]);
    if (maxZeros < 4
        || maxZeros * 20 < prefix.length
        || maxZeros < 10 * Math.min(zeros[0], zeros[1])) {
      return null;
    }
    return zeros[0] > zeros[1] ? UTF_16BE : UTF_16LE;
  }

  private static Charset detectUtf8OrLegacy(Path file) throws IOException {
    Utf8Detector detector = new Utf8Detector();
    byte[] buffer = new byte[1 << 16];
    try (InputStream bytes = Files.newInputStream(file)) {
      for (int length = bytes.read(buffer); length >= 0; length = bytes.read(buffer)) {
        for (int i = 0; i < length; i++) {
          detector.add(Byte.toUnsignedInt(buffer[i]));
        }
      }
    }
    if (detector.isUtf8()) {
      return UTF_8;
    }
    Charset best = null;
    double bestScore = TextPlausibility.THRESHOLD;
    for (Charset charset :
        Stream.concat(WESTERN_CHARSETS.stream(), guess(file).stream()).toList()) {
      try (Reader text = new InputStreamReader(Files.newInputStream(file), charset)) {
        double score = TextPlausibility.meanScore(text);
        if (score > bestScore) {
          best = charset;
          bestScore = score;
        }
      }
    }
    if (best == null || (WESTERN_CHARSETS.contains(best) && isMisdetected(file, best))) {
      String start = new String(readPrefix(file), UTF_8).toLowerCase(Locale.ROOT);
      int hintLines = start.startsWith(CsvFile.SEPARATOR_HINT) ? 1 : 0;
      throw decodingError(detector.firstNonAsciiRow() - hintLines);
    }
    return best;
  }

  private static boolean isMisdetected(Path file, Charset best) throws IOException {
    Charset western = WESTERN_CHARSETS.get(0);
    try (Reader text = new InputStreamReader(Files.newInputStream(file), western)) {
      return best.name().equals(MAC_ROMAN)
          ? WrongEncodingCheck.isNotMacRoman(text)
          : WrongEncodingCheck.isNotWestern(text);
    }
  }

  private static Optional<Charset> guess(Path file) throws IOException {
    String name = UniversalDetector.detectCharset(file);
    return name != null && Charset.isSupported(name)
        ? Optional.of(Charset.forName(name))
        : Optional.empty();
  }

  static TableException decodingError(int row) {
    return new TableException(
        Code.LETTERS,
        row,
        "A letter cannot be read here. Open the file where it was made, and save it as .xlsx or as"
            + " \"CSV UTF-8\"; or say which encoding it has.");
  }

  /** Opens the text after the BOM. Malformed bytes are decoded as {@code \uFFFD}. */
  Reader open(Path file) throws IOException {
    InputStream bytes = Files.newInputStream(file);
    bytes.skipNBytes(bomLength);
    return new InputStreamReader(bytes, charset);
  }
}
