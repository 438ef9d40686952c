package org.example.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.RequestScoped;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.Form;
import java.io.IOException;
import java.util.List;
import org.justonce.idempotency.Idempotent;

/** Echoes a form field, with one operation for each way to read a form. */
@Path("forms")
@RequestScoped
@Idempotent
@Transactional
@Produces("text/plain;charset=UTF-8")
public class FormResource {

  @Context private HttpServletRequest request;

  @POST
  @Path("parameter")
  public String parameter(@FormParam("text") String text) {
    return text;
  }

  @POST
  @Path("entity")
  public String entity(Form form) {
    return form.asMap().getFirst("text");
  }

  @POST
  @Path("request")
  public String request() {
    return request.getParameter("text");
  }

  @POST
  @Path("parts")
  @Consumes("multipart/form-data")
  public String parts(List<EntityPart> parts) throws IOException {
    return new String(parts.get(0).getContent().readAllBytes(), UTF_8);
  }

  @POST
  @Path("part")
  @Consumes("multipart/form-data")
  public String part(@FormParam("text") EntityPart text) throws IOException {
    return new String(text.getContent().readAllBytes(), UTF_8);
  }

  @POST
  @Path("field")
  @Consumes("multipart/form-data")
  public String field(@FormParam("text") String text) {
    return text;
  }
}
