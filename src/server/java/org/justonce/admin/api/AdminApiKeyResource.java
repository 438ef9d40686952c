package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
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
import org.justonce.admin.AuditedApiKeys;
import org.justonce.admin.CreateApiKey;
import org.justonce.admin.RotateApiKey;
import org.justonce.business.TenantScope;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ShownOnce;
import org.justonce.library.DelegatingResource;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.paging.ListCursor;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.security.ApiKeyProblem;
import org.justonce.security.ApiKeyService;
import org.justonce.security.ApiKeyView;
import org.justonce.security.CurrentCaller;
import org.justonce.security.IssuedKey;
import org.justonce.security.KeyChange;
import org.justonce.security.Roles;
import org.justonce.text.StoredText;

/** The API keys of all clients: list, read, make, replace, revoke. */
@Path("/v1/admin/api-keys")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
@RolesAllowed(Roles.OPS)
@DelegatingResource
public class AdminApiKeyResource {

  /** The member that holds the text of a new key. */
  private static final String KEY = "key";

  private static final int LONGEST_REASON = 1024;

  @Inject private ApiKeyService keys;
  @Inject private AuditedApiKeys changes;

  @Context private HttpServletRequest request;

  /** 200 with a page of keys, newest first; the Link header leads to the next page; 400. */
  @GET
  public Response list(
      @QueryParam("client") String client,
      @QueryParam("tenant") String tenant,
      @BeanParam PageRequest page) {
    return page.respond(
        limit -> {
          String ofClient = QueryParameter.text("client", client);
          TenantScope ofTenant = TenantScope.ofFilter(QueryParameter.text("tenant", tenant));
          ListCursor cursor = page.after(ListCursor::decode);
          return keys.list(
              ofClient,
              ofTenant,
              cursor == null ? null : cursor.createdAt(),
              cursor == null ? null : cursor.id(),
              limit);
        },
        ApiKeyView::json,
        last -> new ListCursor(last.createdAt(), last.id()).encode());
  }

  /** 200 with the key, but for its text, which nobody has; 404. */
  @GET
  @Path("{id}")
  public Response read(@PathParam("id") String id) {
    return keys.find(id)
        .map(key -> Response.ok(key.json()).build())
        .orElseGet(() -> ApiKeyProblem.notFound(id).toResponse());
  }

  /** 201 with Location and the key, whose text is shown once; 422. */
  @POST
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response create(RequestDocument body) {
    IssuedKey issued = changes.create(CreateApiKey.read(body, CurrentCaller.name()));
    return created(issued.key(), issued.text(), JSON.createObjectBuilder(issued.key().json()));
  }

  /**
   * 201 with Location and the new key, whose text is shown once, and the old one; 404, 409, 422.
   */
  @POST
  @Path("{id}/rotation")
  @Idempotent
  @Consumes(MediaType.APPLICATION_JSON)
  public Response rotate(@PathParam("id") String id, RequestDocument body) {
    return switch (changes.rotate(id, RotateApiKey.read(body, CurrentCaller.name()))) {
      case KeyChange.Rotated(ApiKeyView key, String text, ApiKeyView replaced) ->
          created(key, text, JSON.createObjectBuilder(key.json()).add("replaces", replaced.json()));
      case KeyChange.Refused refused -> refused.problem().toResponse();
    };
  }

  private Response created(ApiKeyView key, String text, JsonObjectBuilder answer) {
    JsonObject withText = answer.add(KEY, text).build();
    return Response.status(Response.Status.CREATED)
        .header(
            HttpHeaders.LOCATION, request.getContextPath() + "/api/v1/admin/api-keys/" + key.id())
        .entity(ShownOnce.of(withText, KEY))
        .build();
  }

  /**
   * 200 with the disabled key, also when it was disabled before; 400, 404, 409. Idempotent by
   * itself, so that it takes no key and is not behind the fail-fast switch: a key that has leaked
   * can be revoked at any time.
   */
  @DELETE
  @Path("{id}")
  public Response revoke(@PathParam("id") String id, @QueryParam("reason") String reason) {
    return switch (changes.revoke(id, readReason(reason), CurrentCaller.name())) {
      case KeyChange.Revoked revoked -> Response.ok(revoked.key().json()).build();
      case KeyChange.Refused refused -> refused.problem().toResponse();
    };
  }

  private static String readReason(String reason) {
    if (reason == null) {
      return null;
    }
    if (!StoredText.FORM.matcher(reason).matches()) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER,
          "'reason' must not contain control characters, nor start or end with a space.");
    }
    if (reason.length() > LONGEST_REASON) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER,
          "'reason' must have at most " + LONGEST_REASON + " characters.");
    }
    return reason;
  }
}
