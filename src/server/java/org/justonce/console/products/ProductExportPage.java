package org.justonce.console.products;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.util.Locale;
import org.justonce.console.page.ConsolePage;
import org.justonce.productfiles.ProductExport;
import org.justonce.spreadsheet.TableFormat;

/** The console actions that download all products as a file. */
@Named("productExport")
@RequestScoped
public class ProductExportPage {

  @Inject private ProductExport export;

  /** Sends all products as a file; CSV has the number format of the browser's language. */
  public void download(TableFormat format) throws IOException {
    Locale language = ConsolePage.language();
    ConsolePage.sendFile(export.write(format, language), format, "products");
  }
}
