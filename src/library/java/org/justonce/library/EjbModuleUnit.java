package org.justonce.library;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.InjectionTargetFactory;
import jakarta.enterprise.inject.spi.configurator.AnnotatedConstructorConfigurator;
import jakarta.enterprise.inject.spi.configurator.AnnotatedMethodConfigurator;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceContextType;
import jakarta.persistence.SynchronizationType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.container.SetupException;
import org.justonce.sql.LayersUnit;

/**
 * Obtains the entity manager of a persistence unit that is not visible to the library. Open Liberty
 * shows a unit in an EJB jar only to that module, and not to a jar in the EAR's {@code lib}. So the
 * library creates one of the module's own beans, and reads the entity manager that the server
 * injects.
 */
final class EjbModuleUnit {

  static final String SETTING = "justonce.db.unit";

  private static final Pattern UNIT_ELEMENT = Pattern.compile("<(\\w+:)?persistence-unit\\s");

  private static final class Literal extends AnnotationLiteral<LayersUnit> implements LayersUnit {
    private static final long serialVersionUID = 1L;
  }

  private final Queue<Candidate> candidates = new ConcurrentLinkedQueue<>();

  /** Remembers the {@code @PersistenceContext} fields of a bean with a no-argument constructor. */
  void addCandidates(Class<?> bean) {
    if (bean.getName().startsWith("org.justonce.")
        || Modifier.isAbstract(bean.getModifiers())
        || Stream.of(bean.getDeclaredConstructors()).allMatch(one -> one.getParameterCount() > 0)) {
      return;
    }
    for (Class<?> type = bean; type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        PersistenceContext context = field.getAnnotation(PersistenceContext.class);
        if (context != null
            && context.type() == PersistenceContextType.TRANSACTION
            && context.synchronization() == SynchronizationType.SYNCHRONIZED) {
          candidates.add(new Candidate(bean, field, context.unitName()));
        }
      }
    }
  }

  private record Candidate(Class<?> bean, Field field, String unitName) {}

  /** In an EAR on Open Liberty, adds the entity manager bean if the unit is unambiguous. */
  void registerEntityManager(AfterBeanDiscovery event, BeanManager beans) {
    if (!HostApplication.isOnLiberty() || HostApplication.isInAWar()) {
      return;
    }
    chooseCandidate()
        .ifPresent(
            chosen ->
                event
                    .<EntityManager>addBean()
                    .types(EntityManager.class)
                    .qualifiers(new Literal())
                    .alternative(true)
                    .priority(Interceptor.Priority.LIBRARY_BEFORE)
                    .createWith(
                        context -> readEntityManager(chosen.bean(), chosen.field(), beans)));
  }

  private Optional<Candidate> chooseCandidate() {
    Optional<String> unitName = ConfigProvider.getConfig().getOptionalValue(SETTING, String.class);
    Optional<Candidate> found =
        candidates.stream()
            .filter(one -> unitName.map(one.unitName()::equals).orElseGet(() -> isTheOnlyUnit(one)))
            .min(Comparator.comparing(one -> one.bean().getName()));
    if (unitName.isPresent() && found.isEmpty()) {
      throw new SetupException(
          "Justonce cannot start. %s is %s, but no bean has a field with @PersistenceContext(unitName = \"%2$s\")."
              .formatted(SETTING, unitName.get()));
    }
    return found;
  }

  private static boolean isTheOnlyUnit(Candidate candidate) {
    return Descriptors.find(candidate.bean().getClassLoader(), "persistence.xml", UNIT_ELEMENT)
            .size()
        == 1;
  }

  /** Removes the bean's annotations first, so that CDI injects no beans and runs no callbacks. */
  private static <T> EntityManager readEntityManager(
      Class<T> bean, Field field, BeanManager beans) {
    InjectionTargetFactory<T> factory =
        beans.getInjectionTargetFactory(beans.createAnnotatedType(bean));
    AnnotatedTypeConfigurator<T> plainType = factory.configure().removeAll();
    plainType.constructors().forEach(AnnotatedConstructorConfigurator::removeAll);
    plainType.methods().forEach(AnnotatedMethodConfigurator::removeAll);
    plainType.fields().forEach(one -> one.remove(Inject.class::isInstance));
    InjectionTarget<T> target = factory.createInjectionTarget(null);
    CreationalContext<T> context = beans.createCreationalContext(null);
    T instance = target.produce(context);
    target.inject(instance, context);
    try {
      field.setAccessible(true);
      return (EntityManager) field.get(instance);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Cannot read " + field, e);
    }
  }
}
