package org.justonce.admin.api;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import org.justonce.admin.SetFailFast;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSetting;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.text.NullableText;

/** The fail-fast switch as the API shows it: what was set on all nodes, and what this node does. */
final class FailFastView {

  private FailFastView() {}

  static JsonObject json(FailFastSwitch failFast) {
    Set<FailFastCause> causes = failFast.causes();
    Optional<FailFastSetting> setting = failFast.setting();
    var names = JSON.createArrayBuilder();
    causes.stream().map(FailFastCause::wireName).forEach(names::add);
    return JSON.createObjectBuilder()
        .add("mode", NullableText.of(setting.map(FailFastSetting::mode).map(SetFailFast::wireName)))
        .add("reason", NullableText.of(setting.flatMap(FailFastSetting::reason)))
        .add("changedBy", NullableText.of(setting.flatMap(FailFastSetting::changedBy)))
        .add(
            "changedAt",
            NullableText.of(setting.flatMap(FailFastSetting::changedAt).map(Object::toString)))
        .add("closed", !causes.isEmpty())
        .add("causes", names)
        .build();
  }
}
