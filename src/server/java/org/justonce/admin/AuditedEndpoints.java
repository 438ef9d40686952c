package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Objects;
import org.justonce.business.TenantScope;
import org.justonce.endpoint.Endpoint;
import org.justonce.endpoint.EndpointChange;
import org.justonce.endpoint.EndpointService;
import org.justonce.endpoint.Resend;
import org.justonce.endpoint.ResendService;
import org.justonce.platform.ProblemException;
import org.justonce.security.AuditAction;

/**
 * Enables or disables webhook endpoints and resends events, with an audit entry for each action.
 *
 * <p>Transaction: required; the action and its audit entry commit together.
 */
@ApplicationScoped
@Transactional(dontRollbackOn = ProblemException.class)
public class AuditedEndpoints {

  @Inject private EndpointService endpoints;
  @Inject private ResendService resends;
  @Inject private AuditLog auditLog;

  public Endpoint setEnabled(String id, boolean enabled, String reason, String operator) {
    Endpoint endpoint = endpoints.change(TenantScope.ALL, id, EndpointChange.enabledOnly(enabled));
    auditLog.record(
        operator,
        enabled ? AuditAction.ENDPOINT_ENABLED : AuditAction.ENDPOINT_DISABLED,
        endpoint.id(),
        reason);
    return endpoint;
  }

  public Resend resend(ResendEvents command, String operator) {
    Resend resend =
        command.endpointId() == null
            ? resends.resendToTopic(command.selection())
            : resends.resendToEndpoint(TenantScope.ALL, command.endpointId(), command.selection());
    auditLog.record(
        operator,
        AuditAction.EVENTS_RESENT,
        Objects.requireNonNullElse(resend.endpointId(), resend.id()),
        command.reason());
    return resend;
  }
}
