package org.justonce.provider;

import jakarta.inject.Inject;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.node.LoopbackListeners;
import org.justonce.setting.Check;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/** Configures each payment provider as the start does, without calling it. */
public final class ProviderCheck implements Check {

  @Override
  public void run(CheckSettings settings, CheckReport report) {
    List<ProviderProtocol> protocols = protocols(new LoopbackListeners(settings));
    Set<String> types = protocols.stream().map(ProviderProtocol::type).collect(Collectors.toSet());
    for (String name : ProviderSettings.names(settings.variables().keySet(), types)) {
      String subject = "provider " + name;
      String variables = CheckSettings.variable("payment.providers." + name + ".");
      if (report.requireValid(subject, variables + "|PAYMENT_WEBHOOK_TOLERANCE")) {
        report.test(
            subject,
            () -> {
              new PaymentProviders()
                  .configure(protocols, List.of(Setting.PROVIDER_URL.key(name)), settings::find);
              return "its settings are valid";
            });
      }
    }
  }

  /** Without CDI, the adapters are found by name: each is a {@code *Protocol} in a subpackage. */
  static List<ProviderProtocol> protocols(LoopbackListeners listeners) {
    List<ProviderProtocol> protocols = new ArrayList<>();
    try {
      Path folder =
          Path.of(ProviderCheck.class.getResource("ProviderCheck.class").toURI()).getParent();
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.map(folder::relativize).toList()) {
          String name = file.toString().replaceAll("[/\\\\]", ".").replaceFirst("\\.class$", "");
          if (name.matches("\\w+\\.\\w+Protocol")) {
            protocols.add(
                create(
                    Class.forName(ProviderCheck.class.getPackageName() + "." + name), listeners));
          }
        }
      }
    } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot load the adapters of payment providers", e);
    }
    return protocols;
  }

  /** The adapter gets neither an HTTP client nor a store, which it needs only for payments. */
  private static ProviderProtocol create(Class<?> adapter, LoopbackListeners listeners)
      throws ReflectiveOperationException {
    Constructor<?> constructor =
        Stream.of(adapter.getConstructors())
            .filter(candidate -> candidate.isAnnotationPresent(Inject.class))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(adapter + " has no @Inject constructor"));
    return (ProviderProtocol)
        constructor.newInstance(
            Stream.of(constructor.getParameterTypes())
                .map(type -> type.isInstance(listeners) ? listeners : null)
                .toArray());
  }
}
