package org.justonce.admin.approval;

/**
 * Which plan an operator has seen and agreed to.
 *
 * @param isRequired false for the API, whose requests are carried out whatever their plan is
 * @param fingerprint the {@link PlanPreview#fingerprint} that was confirmed; empty for none yet
 */
public record Confirmation(boolean isRequired, String fingerprint) {

  static final Confirmation NOT_REQUIRED = new Confirmation(false, "");

  /** Allows only the plan with this fingerprint. With an empty one, the command is only planned. */
  public static Confirmation of(String fingerprint) {
    return new Confirmation(true, fingerprint);
  }
}
