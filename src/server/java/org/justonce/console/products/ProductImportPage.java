package org.justonce.console.products;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Concern;
import org.justonce.console.page.ConsolePage;
import org.justonce.platform.ProblemException;
import org.justonce.productfiles.ImportOptions;
import org.justonce.productfiles.ImportState;
import org.justonce.productfiles.ImportView;
import org.justonce.productfiles.ProductImport;
import org.justonce.productfiles.ProductImports;

/** The console page that uploads, previews and imports a product file. */
@Named("productImport")
@RequestScoped
public class ProductImportPage {

  static final String URL_PREFIX = "product-import.xhtml?id=";

  private static final String REFRESH_SECONDS = "2";

  private static final Map<String, String> CHANGE_LABELS =
      Map.of(
          "name",
          "name",
          "priceMinor",
          "price",
          "available",
          "stock",
          "withdrawn",
          "withdrawn",
          "trackStock",
          "stock tracking");

  private static final Map<String, String> FIELD_LABELS =
      Map.of(
          "handle",
          "Handle, which groups variants",
          "sku",
          "SKU",
          "name",
          "Name",
          "price",
          "Price",
          "priceMinor",
          "Price in minor units",
          "currency",
          "Currency",
          "stock",
          "Stock for sale",
          "onHand",
          "On hand, with reserved units",
          "withdrawn",
          "Withdrawn",
          "trackStock",
          "Stock tracking");

  @Inject private ProductImports imports;
  @Inject private ImportForm form;

  private String id;
  private Part file;

  private Optional<ProductImport> productImport = Optional.empty();

  /** Loads the import early, because Faces decodes only forms whose render condition holds. */
  @PostConstruct
  void load() {
    id = ConsolePage.request().getParameter("id");
    productImport = Optional.ofNullable(id).flatMap(imports::find);
  }

  /** Makes the browser reload the page while the import is running. */
  public void refreshWhileRunning() {
    if (productImport.filter(ProductImport::isRunning).isPresent()) {
      FacesContext.getCurrentInstance()
          .getExternalContext()
          .setResponseHeader("Refresh", REFRESH_SECONDS);
    }
  }

  /** Returns the import, or null if it does not exist. */
  public ImportView getReport() {
    return productImport.map(ProductImport::view).orElse(null);
  }

  /** Uploads the file and redirects to the preview of its changes. */
  public String upload() throws IOException {
    if (file == null || file.getSize() == 0) {
      return ConsolePage.showErrorHere("Choose a file that is not empty.");
    }
    return form.uploadAndPreview(file);
  }

  /** Whether the uploaded file can be previewed again with other options. */
  public boolean isAdjustable() {
    return (isConfirmable()
            || productImport.filter(run -> run.state() == ImportState.REFUSED).isPresent())
        && form.hasFileOf(id);
  }

  public String previewAgain() throws IOException {
    return form.startPreview();
  }

  /** A product field, and the title of the file's column that is mapped to it (null if none). */
  public record Field(String key, String label, String title) {}

  public List<Field> getFields() {
    ImportView report = getReport();
    return report != null && report.columns() != null
        ? ImportOptions.FIELDS.stream()
            .map(key -> new Field(key, FIELD_LABELS.get(key), report.columns().get(key)))
            .toList()
        : List.of();
  }

  public List<Field> getMappedFields() {
    return getFields().stream().filter(field -> field.title() != null).toList();
  }

  public List<String> getColumnTitles() {
    return Stream.concat(
            getMappedFields().stream().map(Field::title), getReport().ignoredColumns().stream())
        .distinct()
        .toList();
  }

  /** Whether the preview is complete and awaits confirmation. */
  public boolean isConfirmable() {
    return productImport.filter(run -> run.state() == ImportState.PREVIEWED).isPresent();
  }

  /** Applies the previewed changes to the products. */
  public String confirm() {
    try {
      imports.confirm(id);
    } catch (ProblemException e) {
      ConsolePage.showError(e.problem().detail());
    }
    return ConsolePage.redirectTo(URL_PREFIX + id);
  }

  public String getSummary() {
    ImportView report = getReport();
    int errorCount = report.problemCount();
    int hiddenRows = report.hiddenRows();
    String counts =
        "%d new, %d changed, %d unchanged"
                .formatted(
                    report.createdProducts(), report.changedProducts(), report.unchangedProducts())
            + (report.skippedRows() == 0 ? "" : ", " + report.skippedRows() + " skipped")
            + (hiddenRows == 0 ? "" : " (hidden rows included: " + hiddenRows + ")");
    return switch (productImport.orElseThrow().state()) {
      case READING -> "The file is being read: %d rows so far.".formatted(report.rowsRead());
      case REFUSED ->
          "The file has %s%s. Nothing was changed. Correct the file, or choose how it is read, and try again."
              .formatted(
                  Concern.countWithNoun(errorCount, "error"),
                  errorCount > report.problems().size()
                      ? ", of which the first " + report.problems().size() + " are listed"
                      : "");
      case PREVIEWED -> "Nothing was changed yet. The import would make this: " + counts + ".";
      case APPLYING ->
          "The products are being changed: %d of %d."
              .formatted(report.rowsApplied(), report.rowsRead());
      case DONE -> "Imported: " + counts + ".";
      case LOST ->
          "The server stopped or failed before it had read the file. Nothing was changed. Send it again.";
    };
  }

  public List<FindingGroup> getErrors() {
    return FindingGroup.of(getReport().problems());
  }

  public List<FindingGroup> getWarnings() {
    return FindingGroup.of(getReport().warnings());
  }

  /** Lists the columns and sheets that were ignored, or returns null. */
  public String getIgnoredNote() {
    List<String> ignored = new ArrayList<>(getReport().ignoredColumns());
    getReport().ignoredSheets().forEach(name -> ignored.add("sheet " + name));
    return ignored.isEmpty() ? null : "Ignored: " + String.join(", ", ignored) + ".";
  }

  /** Returns the changes to products. A long list is truncated. */
  public List<ImportView.Change> getChanges() {
    return productImport.orElseThrow().state() == ImportState.REFUSED
        ? List.of()
        : getReport().changes();
  }

  public String describe(ImportView.Change change) {
    return change.differences().stream()
        .map(difference -> describeDifference(difference, change.currency()))
        .collect(Collectors.joining(", ", change.isNew() ? "New product. " : "", ""));
  }

  private static String describeDifference(ImportView.Difference difference, String currency) {

    String before = difference.from();
    String after = difference.to();
    if (difference.field().equals("priceMinor")) {
      before = before.isEmpty() ? "" : Amounts.formatNumber(before, currency);
      after = Amounts.format(after, currency);
    }
    return "%s %s%s"
        .formatted(
            CHANGE_LABELS.get(difference.field()), before.isEmpty() ? "" : before + " → ", after);
  }

  public String getId() {
    return id;
  }

  public Part getFile() {
    return file;
  }

  public void setFile(Part file) {
    this.file = file;
  }
}
