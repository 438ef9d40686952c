package org.justonce.outbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.metrics.Figures;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;
import org.justonce.setting.Setting;

/**
 * Whether this node may call webhook endpoints, payment providers and the gateway's services. A
 * staging copy must not. The identity provider is always called.
 *
 * <p>Background work asks before it claims anything, so that stopped work stays as it is, and uses
 * up no attempts.
 */
@Named("outbound")
@ApplicationScoped
public class OutboundSwitch {
  /** The explanation for callers and operators. */
  public static final String REASON =
      "outbound calls are stopped by justonce.outbound.enabled=false";

  private static final Log LOG = Log.of(OutboundSwitch.class);

  private boolean isOff;

  /** For the container. */
  OutboundSwitch() {}

  @Inject
  public OutboundSwitch(@Configured(Setting.OUTBOUND_ENABLED) String enabled) {
    isOff = !Boolean.parseBoolean(enabled);
  }

  void announce(@Observes JobSchedule jobs, Figures gauges) {
    gauges.show(
        "justonce_outbound_stopped",
        "1 while justonce.outbound.enabled is false.",
        () -> isOff ? 1 : 0);
    if (isOff) {
      LOG.warn(
          "This node calls no webhook endpoint, payment provider or gateway service: " + REASON);
    }
  }

  public boolean isOff() {
    return isOff;
  }

  /**
   * Rejects a request that needs an outbound call.
   *
   * @throws ProblemException of this type while the switch is off
   */
  public void requireOn(ProblemType type) {
    if (isOff) {
      throw rejection(type);
    }
  }

  public static ProblemException rejection(ProblemType type) {
    return new ProblemException(type, "Nothing was sent: " + REASON + ".");
  }
}
