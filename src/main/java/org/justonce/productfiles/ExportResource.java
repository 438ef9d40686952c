package org.justonce.productfiles;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.Locale;
import org.justonce.application.http.FileAnswer;
import org.justonce.application.http.FirstLanguage;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** All products as a file for spreadsheets. */
@Path("/v1/products/export")
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
public class ExportResource {

  @Inject private ProductExport export;

  /** 200 with the file, by default CSV; 400. */
  @GET
  public Response write(
      @QueryParam("format") String format, @HeaderParam("Accept-Language") String languages)
      throws IOException {
    TableFormat kind = kind(format);
    Locale language = FirstLanguage.of(languages);
    java.nio.file.Path file = export.write(kind, language);
    return FileAnswer.of(file, kind.mediaType(), kind.fileName("products"));
  }

  private static TableFormat kind(String format) {
    if (format == null || format.isEmpty() || format.equals("csv")) {
      return TableFormat.CSV;
    }
    if (format.equals("xlsx")) {
      return TableFormat.XLSX;
    }
    throw new ProblemException(CommonProblem.INVALID_PARAMETER, "'format' must be csv or xlsx.");
  }
}
