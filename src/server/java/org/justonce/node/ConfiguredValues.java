package org.justonce.node;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Inject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.setting.NearMisses;
import org.justonce.setting.Setting;

/**
 * Produces the values for {@link Configured}. On first use, at startup, this bean validates all
 * injected settings and reports every invalid one. That includes the libraries' numbers and
 * durations, for which Payara would silently inject the default, removed settings, and misspelt
 * names.
 */
@ApplicationScoped
class ConfiguredValues {

  private record Format(String description, Consumer<String> parser) {}

  private static final Format INTEGER = new Format("a whole number", Integer::valueOf);
  private static final Map<Type, Format> FORMATS =
      Map.of(
          int.class, INTEGER,
          Integer.class, INTEGER,
          long.class, new Format("a whole number", Long::valueOf),
          double.class, new Format("a number", Double::valueOf),
          Duration.class, new Format("an ISO 8601 duration, such as PT30M", Duration::parse));

  @Inject private BeanManager beans;
  @Inject private Config config;

  @PostConstruct
  void check() {
    Set<String> errors =
        new TreeSet<>(Setting.removedAmong(config.getPropertyNames(), this::rawValue));
    errors.addAll(NearMisses.among(config.getPropertyNames(), this::rawValue));
    beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .flatMap(bean -> bean.getInjectionPoints().stream())
        .forEach(point -> validate(point).ifPresent(errors::add));
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", errors));
    }
  }

  /** Each producer serves every setting, because the qualifier's value is non-binding. */
  @Produces
  @Configured(Setting.NODE_NAME)
  String text(InjectionPoint point) {
    return setting(point).orElseThrow().read(this::rawValue);
  }

  @Produces
  @Configured(Setting.NODE_NAME)
  Duration duration(InjectionPoint point) {
    return Duration.parse(text(point));
  }

  @Produces
  @Configured(Setting.NODE_NAME)
  int number(InjectionPoint point) {
    return Integer.parseInt(text(point));
  }

  private Optional<String> rawValue(String key) {
    return config.getOptionalValue(key, String.class).map(String::strip);
  }

  private static Optional<Setting> setting(InjectionPoint point) {
    return point.getQualifiers().stream()
        .filter(Configured.class::isInstance)
        .map(qualifier -> ((Configured) qualifier).value())
        .findFirst();
  }

  private Optional<String> validate(InjectionPoint point) {
    Optional<Setting> setting = setting(point);
    if (setting.isPresent()) {
      String key = setting.get().key();
      return rawValue(key).flatMap(value -> setting.get().validate(key, value));
    }
    Format format =
        FORMATS.get(
            point.getType() instanceof ParameterizedType optional
                    && optional.getRawType().equals(Optional.class)
                ? optional.getActualTypeArguments()[0]
                : point.getType());
    return point.getQualifiers().stream()
        .filter(qualifier -> format != null && qualifier instanceof ConfigProperty)
        .map(qualifier -> ((ConfigProperty) qualifier).name())
        .filter(name -> name.startsWith("justonce."))
        .findFirst()
        .flatMap(name -> validate(name, format));
  }

  private Optional<String> validate(String name, Format format) {
    Optional<String> rawValue = rawValue(name);
    try {
      rawValue.ifPresent(format.parser());
      return Optional.empty();
    } catch (RuntimeException e) {
      return rawValue.map(
          text -> "%s is '%s', but must be %s".formatted(name, text, format.description()));
    }
  }
}
