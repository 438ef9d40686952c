package org.justonce.security;

import java.util.Optional;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/** Checks the settings of single sign-on and approvals, without calling the identity provider. */
public final class SecurityCheck implements Check {

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    if (report.requireValid("sign-on", "OIDC_|LOGIN_KEYS")) {
      report.test("sign-on", () -> signOn(settings));
    }
    Optional<String> thresholds = settings.find(Setting.APPROVAL_THRESHOLDS.key());
    Optional<String> dailyLimits = settings.find(Setting.APPROVAL_DAILY_LIMITS.key());
    report.test(
        "approvals",
        () -> new ApprovalThresholds(thresholds, dailyLimits).isEnabled() ? "on" : "off");
  }

  private static String signOn(CheckSettings settings) {
    Optional<OidcSettings> oidc = OidcSettings.read(settings::find);
    SingleSignOn.requireLogin(Boolean.parseBoolean(settings.get(Setting.LOGIN_KEYS)), oidc);
    return oidc.map(valid -> "through " + valid.issuer()).orElse("by API key only");
  }
}
