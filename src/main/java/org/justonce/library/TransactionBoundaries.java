package org.justonce.library;

import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.transaction.Transactional;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the methods of a bean for which the container begins a transaction if there is none. */
final class TransactionBoundaries {

  private static final Pattern BEAN_CLASS =
      Pattern.compile("<ejb-class>\\s*(\\S+?)\\s*</ejb-class>");

  private final Map<ClassLoader, Set<String>> declaredBeans = new ConcurrentHashMap<>();

  /** By annotation, or by the descriptor of an EJB jar. */
  boolean isSessionBean(Class<?> type) {
    return HostApplication.isSessionBean(type)
        || (type.getClassLoader() != null
            && declaredBeans
                .computeIfAbsent(type.getClassLoader(), TransactionBoundaries::declaredIn)
                .contains(type.getName())
            && Stream.of(type.getInterfaces()).noneMatch(TransactionBoundaries::isOfAListener));
  }

  private static boolean isOfAListener(Class<?> implemented) {
    return implemented.getName().endsWith("MessageListener");
  }

  private static Set<String> declaredIn(ClassLoader module) {
    return Descriptors.find(module, "ejb-jar.xml", BEAN_CLASS).stream()
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }

  boolean includes(AnnotatedType<?> bean, AnnotatedMethod<?> method) {
    int modifiers = method.getJavaMember().getModifiers();
    if (Modifier.isPrivate(modifiers)
        || Modifier.isStatic(modifiers)
        || Modifier.isFinal(modifiers)
        || method.getJavaMember().getDeclaringClass() == Object.class) {
      return false;
    }
    if (isSessionBean(bean.getJavaClass())) {
      return Modifier.isPublic(modifiers) && isRequiredByAttribute(bean, method);
    }
    return transactional(method)
        .or(() -> transactional(bean))
        .filter(found -> found.value() == Transactional.TxType.REQUIRED)
        .isPresent();
  }

  private static boolean isRequiredByAttribute(AnnotatedType<?> bean, AnnotatedMethod<?> method) {
    TransactionManagement management = bean.getAnnotation(TransactionManagement.class);
    TransactionAttribute attribute = method.getAnnotation(TransactionAttribute.class);
    if (attribute == null) {
      attribute =
          method.getJavaMember().getDeclaringClass().getAnnotation(TransactionAttribute.class);
    }
    return (management == null || management.value() == TransactionManagementType.CONTAINER)
        && (attribute == null || attribute.value() == TransactionAttributeType.REQUIRED);
  }

  /** Itself, or by a stereotype. */
  private static Optional<Transactional> transactional(Annotated element) {
    return Stream.concat(
            Stream.ofNullable(element.getAnnotation(Transactional.class)),
            element.getAnnotations().stream()
                .flatMap(
                    one ->
                        Stream.ofNullable(one.annotationType().getAnnotation(Transactional.class))))
        .findFirst();
  }
}
