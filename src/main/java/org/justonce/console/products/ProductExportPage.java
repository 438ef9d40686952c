package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.util.Locale;
import org.justonce.console.page.ConsolePage;
import org.justonce.productfiles.ProductExport;
import org.justonce.spreadsheet.TableFormat;

/** Gives all products as a file to save. */
@Named("productExport")
@RequestScoped
public class ProductExportPage {

  @Inject private ProductExport export;

  /** For Excel and others. */
  public void xlsx() throws IOException {
    send(TableFormat.XLSX);
  }

  /** As the browser's language writes numbers. */
  public void csv() throws IOException {
    send(TableFormat.CSV);
  }

  private void send(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    ConsolePage.send(export.write(format, language), format, "products");
  }
}
