package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * A file whose bytes are all valid text in its encoding.
 *
 * @param lineCount the number of lines that are not empty
 */
record TextFile(Path path, Charset charset, long lineCount) {

  private static final char REPLACEMENT_CHARACTER = '\uFFFD';

  /**
   * Checks a file in the encoding of its byte order mark, else in the chosen one, else in UTF-8.
   *
   * @param chosen null if the user has named no encoding
   * @throws TableException if the file is not text in that encoding
   */
  static TextFile of(Path path, Charset chosen) throws IOException {
    try (BOMInputStream bytes = withoutMark(path)) {
      Charset charset =
          bytes.hasBOM()
              ? Charset.forName(bytes.getBOMCharsetName())
              : Objects.requireNonNullElse(chosen, UTF_8);
      return new TextFile(
          path, charset, checkLines(new InputStreamReader(bytes, charset), charset));
    }
  }

  Reader open() throws IOException {
    return new InputStreamReader(withoutMark(path), charset);
  }

  private static BOMInputStream withoutMark(Path path) throws IOException {
    return BOMInputStream.builder()
        .setPath(path)
        .setByteOrderMarks(
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_16BE,
            ByteOrderMark.UTF_32LE,
            ByteOrderMark.UTF_32BE)
        .get();
  }

  /**
   * Returns the number of lines that are not empty. Invalid bytes are found by their replacement
   * character, because a decoder that throws does not say in which line.
   */
  private static long checkLines(Reader text, Charset charset) throws IOException {
    long lineCount = 0;
    long line = 1;
    long invalidLine = 0;
    char previous = '\n';
    char[] buffer = new char[1 << 14];
    for (int length = text.read(buffer); length >= 0; length = text.read(buffer)) {
      for (int i = 0; i < length; i++) {
        char current = buffer[i];
        lineCount += isLineEnd(previous) && !isLineEnd(current) ? 1 : 0;
        line += current == '\r' || (current == '\n' && previous != '\r') ? 1 : 0;
        if (current == REPLACEMENT_CHARACTER && invalidLine == 0) {
          invalidLine = line;
        }
        // Databases pad values with NUL, but not titles. UTF-16 has one beside each ASCII letter.
        if (current == 0 && (lineCount == 1 || invalidLine > 0)) {
          throw notText(charset);
        }
        previous = current;
      }
    }
    if (invalidLine > 0) {
      throw undecodable(invalidLine, charset);
    }
    return lineCount;
  }

  static boolean isLineEnd(char character) {
    return character == '\r' || character == '\n';
  }

  private static TableException notText(Charset charset) {
    return new TableException(
        Code.OTHER_KIND,
        ("The file is neither an .xlsx workbook nor text in %s. If it is an old Excel file (.xls),"
                + " a workbook with a password or a PDF, save its table as .xlsx without a password,"
                + " or as \"CSV UTF-8\". If it is text in UTF-16, choose that encoding"
                + " (encoding=UTF-16LE).")
            .formatted(charset));
  }

  private static TableException undecodable(long line, Charset charset) {
    return new TableException(
        Code.LETTERS,
        ("Line %d cannot be read as %s. Choose the file's encoding (encoding=…): Excel's plain CSV"
                + " is Windows-1252 in Western Europe and the Americas. Or check the line, and save"
                + " the file as \"CSV UTF-8\". %s")
            .formatted(line, charset, TableProblem.SUPPORTED_FORMATS));
  }
}
