package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.justonce.spreadsheet.TableProblem.Code;

/** File types, detected by their first bytes because file names are unreliable. */
enum FileKind {
  ZIP("PK\u0003\u0004", ""),
  EMPTY_ZIP("PK\u0005\u0006", "an empty archive"),
  OLD_OFFICE("\u00D0\u00CF\u0011\u00E0", "an old Excel file (.xls)"),
  PDF("%PDF", "a PDF document"),
  RICH_TEXT("{\\rtf", "a text document"),
  GZIP("\u001F\u008B", "a packed archive"),
  PNG("\u0089PNG", "a picture"),
  JPEG("\u00FF\u00D8\u00FF", "a picture");

  private static final String ADVICE = " Open it and save it as .xlsx or CSV.";

  private static final Pattern BOM_AND_WHITESPACE =
      Pattern.compile("^(\u00EF\u00BB\u00BF|\u00FF\u00FE|\u00FE\u00FF)?\\s*");
  private static final Pattern WEB_PAGE =
      Pattern.compile("<(!--|(!doctype|html|head|body|meta|style|table|div)\\b)");

  /** Occurs in Office files that are protected with a password. */
  private static final String ENCRYPTED_STREAM_NAME =
      new String("EncryptedPackage".getBytes(UTF_16LE), ISO_8859_1);

  private final String signature;
  private final String description;

  FileKind(String signature, String description) {
    this.signature = signature;
    this.description = description;
  }

  /**
   * Opens a CSV file in the given encoding (null to detect it), or an xlsx file. Throws {@link
   * TableException} if the file has another type, or is too large or unreadable.
   */
  static RawTable.Source open(Path file, Charset encoding) throws IOException {
    if (Files.size(file) > Limits.MAX_BYTES) {
      throw new TableException(Code.TOO_LARGE, "The file has more than 100 MB. Split it.");
    }
    String prefix = new String(TextEncoding.readPrefix(file), ISO_8859_1);
    for (FileKind kind : values()) {
      if (prefix.startsWith(kind.signature)) {
        return kind.openAs(file);
      }
    }
    rejectMarkup(prefix.replace("\0", ""));
    return new CsvFile(file, encoding);
  }

  private RawTable.Source openAs(Path file) throws IOException {
    if (this == ZIP) {
      return XlsxFile.open(file);
    }
    if (this == OLD_OFFICE && contains(file, ENCRYPTED_STREAM_NAME)) {
      throw new TableException(
          Code.PROTECTED,
          "The file is protected with a password. Open it, remove the password, and save it again.");
    }
    throw unsupported(description);
  }

  private static void rejectMarkup(String prefix) {
    String text = BOM_AND_WHITESPACE.matcher(prefix).replaceFirst("").toLowerCase(Locale.ROOT);
    if (text.startsWith("<?xml") || text.startsWith("<workbook")) {
      throw unsupported("an XML document");
    }
    if (text.startsWith("{") || text.startsWith("[{")) {
      throw unsupported("a JSON document");
    }
    if (WEB_PAGE.matcher(text).lookingAt()) {
      throw unsupported("a web page, whatever its name says");
    }
  }

  static TableException unsupported(String description) {
    return new TableException(Code.OTHER_KIND, "The file is " + description + "." + ADVICE);
  }

  private static boolean contains(Path file, String part) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      String overlap = "";
      for (byte[] chunk = bytes.readNBytes(1 << 16);
          chunk.length > 0;
          chunk = bytes.readNBytes(1 << 16)) {
        String text = overlap + new String(chunk, ISO_8859_1);
        if (text.contains(part)) {
          return true;
        }
        overlap = text.substring(Math.max(0, text.length() - part.length()));
      }
    }
    return false;
  }
}
