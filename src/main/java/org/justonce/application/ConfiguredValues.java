package org.justonce.application;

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
import org.justonce.setting.Setting;

/**
 * Gives the values for {@link Configured}. Before the first, which startup beans ask for, it names
 * all that are wrong. That includes the libraries' numbers and durations, in whose place Payara
 * would inject the default without a word.
 */
@ApplicationScoped
class ConfiguredValues {

  private record Form(String demand, Consumer<String> parser) {}

  private static final Form WHOLE = new Form("a whole number", Integer::valueOf);
  private static final Map<Type, Form> FORMS =
      Map.of(
          int.class, WHOLE,
          Integer.class, WHOLE,
          long.class, new Form("a whole number", Long::valueOf),
          double.class, new Form("a number", Double::valueOf),
          Duration.class, new Form("an ISO 8601 duration, such as PT30M", Duration::parse));

  @Inject private BeanManager beans;
  @Inject private Config config;

  @PostConstruct
  void check() {
    Set<String> faults = new TreeSet<>();
    beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .flatMap(bean -> bean.getInjectionPoints().stream())
        .forEach(point -> fault(point).ifPresent(faults::add));
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", faults));
    }
  }

  /** The producers serve every setting: the one in their qualifier does not bind. */
  @Produces
  @Configured(Setting.NODE_NAME)
  String text(InjectionPoint point) {
    return setting(point).orElseThrow().read(this::given);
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

  private Optional<String> given(String key) {
    return config.getOptionalValue(key, String.class).map(String::strip);
  }

  private static Optional<Setting> setting(InjectionPoint point) {
    return point.getQualifiers().stream()
        .filter(Configured.class::isInstance)
        .map(qualifier -> ((Configured) qualifier).value())
        .findFirst();
  }

  private Optional<String> fault(InjectionPoint point) {
    Optional<Setting> own = setting(point);
    if (own.isPresent()) {
      String key = own.get().key();
      return given(key).flatMap(value -> own.get().rule().fault(key, value));
    }
    Form form =
        FORMS.get(
            point.getType() instanceof ParameterizedType optional
                    && optional.getRawType().equals(Optional.class)
                ? optional.getActualTypeArguments()[0]
                : point.getType());
    return point.getQualifiers().stream()
        .filter(qualifier -> form != null && qualifier instanceof ConfigProperty)
        .map(qualifier -> ((ConfigProperty) qualifier).name())
        .filter(name -> name.startsWith("justonce."))
        .findFirst()
        .flatMap(name -> fault(name, form));
  }

  private Optional<String> fault(String name, Form form) {
    Optional<String> given = given(name);
    try {
      given.ifPresent(form.parser());
      return Optional.empty();
    } catch (RuntimeException e) {
      return given.map(text -> "%s is '%s', but must be %s".formatted(name, text, form.demand()));
    }
  }
}
