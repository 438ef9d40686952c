package org.justonce.spreadsheet;

/** Detects UTF-8 by counting its multi-byte sequences, which are rare in legacy encodings. */
final class Utf8Detector {

  private int pendingBytes;
  private long validSequences;
  private long invalidSequences;
  private int row = 1;
  private int firstNonAsciiRow;
  private int previousByte;
  private boolean isQuoted;
  private boolean canOpenQuote = true;

  void add(int nextByte) {
    if (firstNonAsciiRow == 0) {
      countRows(nextByte);
    }
    boolean isContinuation = (nextByte & 0xC0) == 0x80;
    if (pendingBytes > 0 && isContinuation) {
      pendingBytes--;
      validSequences += pendingBytes == 0 ? 1 : 0;
      return;
    }
    invalidSequences += pendingBytes > 0 ? 1 : 0;
    pendingBytes = 0;
    if (nextByte >= 0xC2 && nextByte <= 0xF4) {
      pendingBytes = nextByte < 0xE0 ? 1 : nextByte < 0xF0 ? 2 : 3;
    } else if (nextByte >= 0x80) {
      invalidSequences++;
    }
  }

  /** The separator is not known yet, so a quote may open a field after any of the usual ones. */
  private void countRows(int nextByte) {
    if (nextByte >= 0x80) {
      firstNonAsciiRow = row;
    } else if (nextByte == '"' && (isQuoted || canOpenQuote)) {
      isQuoted = !isQuoted;
      canOpenQuote = true;
    } else if (!isQuoted && nextByte != ' ') {
      row += nextByte == '\r' || (nextByte == '\n' && previousByte != '\r') ? 1 : 0;
      canOpenQuote = ",;|\t\r\n".indexOf(nextByte) >= 0;
    }
    previousByte = nextByte;
  }

  /** Tolerates a minority of invalid sequences, which the reader later reports with their row. */
  boolean isUtf8() {
    return invalidSequences + (pendingBytes > 0 ? 1 : 0) == 0 || validSequences > invalidSequences;
  }

  /** Returns 0 if the whole text is ASCII. */
  int firstNonAsciiRow() {
    return firstNonAsciiRow;
  }
}
