package org.justonce.portability;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Any;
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

/**
 * Keeps the application from starting with a setting that is no number or no duration, and names
 * all such. Payara would inject the default in its place, without a word.
 */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class SettingForms {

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

  private Optional<String> fault(InjectionPoint point) {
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
    Optional<String> given = config.getOptionalValue(name, String.class).map(String::strip);
    try {
      given.ifPresent(form.parser());
      return Optional.empty();
    } catch (RuntimeException e) {
      return given.map(text -> "%s is '%s', but must be %s".formatted(name, text, form.demand()));
    }
  }
}
