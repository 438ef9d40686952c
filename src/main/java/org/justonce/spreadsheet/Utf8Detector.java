package org.justonce.spreadsheet;

/** Detects UTF-8 by counting its multi-byte sequences, which are rare in legacy encodings. */
final class Utf8Detector {

  private int pendingBytes;
  private long validSequences;
  private long invalidSequences;
  private int line = 1;
  private int firstNonAsciiLine;
  private int previousByte;

  void add(int nextByte) {
    if (nextByte == '\r' || (nextByte == '\n' && previousByte != '\r')) {
      line++;
    }
    previousByte = nextByte;
    if (nextByte >= 0x80 && firstNonAsciiLine == 0) {
      firstNonAsciiLine = line;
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

  /** Tolerates a minority of invalid sequences, which the reader later reports with their line. */
  boolean isUtf8() {
    return invalidSequences + (pendingBytes > 0 ? 1 : 0) == 0 || validSequences > invalidSequences;
  }

  /** Returns 0 if the whole text is ASCII. */
  int firstNonAsciiLine() {
    return firstNonAsciiLine;
  }
}
