package org.justonce.productfiles;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.justonce.idempotency.Idempotent;
import org.justonce.library.DelegatingResource;
import org.justonce.node.http.FileBody;
import org.justonce.node.http.FileUpload;
import org.justonce.node.http.QueryParams;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.security.Roles;

/** The REST resource that imports products from a CSV or xlsx file. */
@Path("/v1/products/import")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
@DelegatingResource
public class ImportResource {

  @Inject private ProductImports imports;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** Starts a background import and responds 202 with its Location; otherwise 400, 413, 503. */
  @POST
  @Idempotent
  @FileBody
  @QueryParams({
    "encoding",
    "currency",
    "sheet",
    "allowSimilarSkus",
    "skipUnpriced",
    "skuColumn",
    "nameColumn",
    "priceColumn",
    "priceMinorColumn",
    "currencyColumn",
    "stockColumn",
    "onHandColumn",
    "withdrawnColumn",
    "handleColumn",
    "trackStockColumn"
  })
  @Consumes(MediaType.WILDCARD)
  public Response begin(@QueryParam("dryRun") String dryRun) {
    boolean isDryRun = Boolean.TRUE.equals(QueryParameter.truth("dryRun", dryRun));
    ImportOptions options = ImportOptions.read(uri.getQueryParameters()::getFirst);
    ProductFile file = new ProductFile(FileUpload.take(request), options);
    ProductImport productImport =
        imports.begin(file, isDryRun, request.getUserPrincipal().getName());
    return Response.accepted(productImport.json())
        .header(
            HttpHeaders.LOCATION,
            request.getContextPath() + "/api/v1/products/import/" + productImport.id())
        .build();
  }

  /** Responds 200 with the import's progress and report, or 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return imports
        .find(id)
        .map(found -> Response.ok(found.json()).build())
        .orElseGet(
            () ->
                Problem.of(ImportProblem.IMPORT_NOT_FOUND, "There is no such import.")
                    .toResponse());
  }

  /** Confirms a dry run and responds 200, also if it was confirmed before; otherwise 404 or 409. */
  @POST
  @Path("{id}/confirmation")
  @Idempotent
  public Response confirm(@PathParam("id") String id) {
    return Response.ok(imports.confirm(id).json()).build();
  }
}
