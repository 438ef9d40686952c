package org.justonce.speed.plain;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.justonce.text.Sha256;

/** The benchmark baseline's filter that authenticates API keys and caches their tenants. */
@Provider
@PreMatching
@ApplicationScoped
public class PlainLogin implements ContainerRequestFilter {

  static final String TENANT_ATTRIBUTE = "tenant";

  private static final String SCHEME = "Bearer ";

  private final Map<String, String> tenants = new ConcurrentHashMap<>();

  @Resource(lookup = "jdbc/justonce")
  private DataSource database;

  @Override
  public void filter(ContainerRequestContext request) {
    String header = request.getHeaderString(HttpHeaders.AUTHORIZATION);
    String tenant =
        header == null || !header.startsWith(SCHEME)
            ? null
            : tenants.computeIfAbsent(Sha256.hex(header.substring(SCHEME.length())), this::lookUp);
    if (tenant == null) {
      request.abortWith(Response.status(Response.Status.UNAUTHORIZED).build());
    }
    request.setProperty(TENANT_ATTRIBUTE, tenant);
  }

  private String lookUp(String keyHash) {
    try (Connection connection = database.getConnection();
        PreparedStatement query =
            connection.prepareStatement("SELECT tenant FROM api_key WHERE key_hash = ?")) {
      query.setString(1, keyHash);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? row.getString(1) : null;
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
