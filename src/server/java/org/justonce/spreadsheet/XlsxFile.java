package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.justonce.spreadsheet.TableProblem.Code;

/** An xlsx file, with its visible sheets as tables. */
record XlsxFile(ReadableWorkbook workbook, XlsxCheck check, Optional<Path> repairedCopy)
    implements RawTable.Source {

  /** Descriptions of other zip-based formats, by a zip entry that identifies the format. */
  private static final Map<String, String> OTHER_FORMATS =
      Map.of(
          "xl/workbook.bin", "a binary workbook (.xlsb)",
          "word/document.xml", "a Word document",
          "ppt/presentation.xml", "a presentation",
          "META-INF/manifest.xml", "an OpenDocument file (.ods)",
          "Index/Document.iwa", "a Numbers file",
          "Index.zip", "a Numbers file");

  /** Throws {@link TableException} if the zip file is not xlsx, is damaged or is too large. */
  static XlsxFile open(Path file) throws IOException {
    XlsxCheck check;
    Optional<Path> repairedCopy;
    try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
      rejectOtherFormats(zip);
      check = XlsxCheck.check(zip);
      repairedCopy = check.needsRepair() ? Optional.of(XlsxRepair.copyOf(zip)) : Optional.empty();
    } catch (ZipException e) {
      throw XlsxCheck.damagedFileError();
    }
    try {
      return new XlsxFile(
          new ReadableWorkbook(
              repairedCopy.orElse(file).toFile(), new ReadingOptions(check.hasStyles(), true)),
          check,
          repairedCopy);
    } catch (ExcelReaderException | IllegalArgumentException | NullPointerException e) {
      delete(repairedCopy);
      throw XlsxCheck.damagedFileError();
    }
  }

  private static void rejectOtherFormats(ZipFile zip) {
    OTHER_FORMATS.forEach(
        (part, name) -> {
          if (zip.getEntry(part) != null) {
            throw new TableException(
                Code.OTHER_KIND, "The file is " + name + ". Open it and save it as .xlsx or CSV.");
          }
        });
    if (zip.getEntry("[Content_Types].xml") == null) {
      throw new TableException(
          Code.OTHER_KIND,
          "The file is a packed archive. Unpack it and take the .xlsx or CSV file.");
    }
  }

  @Override
  public List<RawTable> tables() {
    return workbook
        .getSheets()
        .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
        .map(this::table)
        .toList();
  }

  @Override
  public List<String> hiddenSheets() {
    return workbook
        .getSheets()
        .filter(sheet -> sheet.getVisibility() != SheetVisibility.VISIBLE)
        .map(Sheet::getName)
        .toList();
  }

  private RawTable table(Sheet sheet) {
    return new RawTable() {
      @Override
      public String displayName() {
        return sheet.getName();
      }

      @Override
      public Optional<Character> separator() {
        return Optional.empty();
      }

      @Override
      public boolean hidesColumn(int index) {
        return check.layoutOf(sheet.getId()).hidesColumn(index);
      }

      @Override
      public long maxRowCount() {
        return check.layoutOf(sheet.getId()).rowCount();
      }

      @Override
      public Rows open() throws IOException {
        SheetLayout layout = check.layoutOf(sheet.getId());
        try {
          return new XlsxRows(sheet.openStream(), layout);
        } catch (ExcelReaderException e) {
          throw XlsxCheck.damagedFileError();
        }
      }
    };
  }

  @Override
  public void close() throws IOException {
    try {
      workbook.close();
    } finally {
      delete(repairedCopy);
    }
  }

  private static void delete(Optional<Path> repairedCopy) throws IOException {
    if (repairedCopy.isPresent()) {
      Files.delete(repairedCopy.get());
    }
  }
}
