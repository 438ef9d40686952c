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
import org.justonce.node.http.FileResponse;
import org.justonce.node.http.PreferredLanguage;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.Roles;
import org.justonce.spreadsheet.TableFormat;

/** The REST resource that exports all products as a CSV or xlsx file. */
@Path("/v1/products/export")
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
public class ExportResource {

  @Inject private ProductExport export;

  /** Responds 200 with the file, by default CSV, or 400 for an unknown format. */
  @GET
  public Response write(
      @QueryParam("format") String format, @HeaderParam("Accept-Language") String acceptLanguage)
      throws IOException {
    TableFormat tableFormat = parseFormat(format);
    Locale language = PreferredLanguage.of(acceptLanguage);
    java.nio.file.Path file = export.write(tableFormat, language);
    return FileResponse.of(file, tableFormat.mediaType(), tableFormat.fileName("products"));
  }

  private static TableFormat parseFormat(String format) {
    if (format == null || format.equals("csv")) {
      return TableFormat.CSV;
    }
    if (format.equals("xlsx")) {
      return TableFormat.XLSX;
    }
    throw new ProblemException(CommonProblem.INVALID_PARAMETER, "'format' must be csv or xlsx.");
  }
}
