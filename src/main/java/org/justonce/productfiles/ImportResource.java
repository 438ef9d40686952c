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
import java.util.Set;
import org.justonce.application.http.FileBody;
import org.justonce.application.http.FileUpload;
import org.justonce.application.paging.QueryParameter;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.security.Roles;

/** Products from a CSV or xlsx file, as people save them. */
@Path("/v1/products/import")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed({Roles.CATALOGUE, Roles.OPS})
public class ImportResource {

  @Inject private ProductImports imports;

  @Context private HttpServletRequest request;
  @Context private UriInfo uri;

  /** 202 with Location and the import, whose file is read now; 400, 413. */
  @POST
  @Idempotent
  @FileBody
  @Consumes(MediaType.WILDCARD)
  public Response begin(@QueryParam("dryRun") String dryRun) {
    refuseOthers(uri.getQueryParameters().keySet());
    boolean isDryRun = Boolean.TRUE.equals(QueryParameter.truth("dryRun", dryRun));
    ImportOptions options = ImportOptions.read(uri.getQueryParameters()::getFirst);
    ProductFile file = new ProductFile(FileUpload.take(request), options);
    ProductImport begun = imports.begin(file, isDryRun, request.getUserPrincipal().getName());
    return Response.accepted(begun.json())
        .header(
            HttpHeaders.LOCATION,
            request.getContextPath() + "/api/v1/products/import/" + begun.id())
        .build();
  }

  /** A parameter that is misspelt must not change what it was to leave alone. */
  private static void refuseOthers(Set<String> given) {
    for (String name : given) {
      if (!name.equals("dryRun") && !ImportOptions.PARAMETERS.contains(name)) {
        throw new ProblemException(
            CommonProblem.INVALID_PARAMETER,
            "A parameter is none of dryRun, " + String.join(", ", ImportOptions.PARAMETERS) + ".");
      }
    }
  }

  /** 200 with the import, how far it is and what it changes; 404. */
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

  /** 200 with the import, whose products are changed now, or were before; 404, 409. */
  @POST
  @Path("{id}/confirmation")
  @Idempotent
  public Response confirm(@PathParam("id") String id) {
    return Response.ok(imports.confirm(id).json()).build();
  }
}
