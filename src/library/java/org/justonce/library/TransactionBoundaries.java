package org.justonce.library;

import jakarta.ejb.ApplicationException;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a bean's declarations: for which methods the container begins a transaction if there is
 * none, and which exceptions let it commit.
 */
final class TransactionBoundaries {

  private static final Pattern BEAN_CLASS =
      Pattern.compile("<ejb-class>\\s*(\\S+?)\\s*</ejb-class>");

  private final Map<ClassLoader, Set<String>> declaredBeans = new ConcurrentHashMap<>();

  /** Whether an annotation or an {@code ejb-jar.xml} declares the class as a session bean. */
  boolean isSessionBean(Class<?> type) {
    return HostApplication.isSessionBean(type)
        || (type.getClassLoader() != null
            && declaredBeans
                .computeIfAbsent(type.getClassLoader(), TransactionBoundaries::ejbClassNamesIn)
                .contains(type.getName())
            && Stream.of(type.getInterfaces()).noneMatch(TransactionBoundaries::isMessageListener));
  }

  private static boolean isMessageListener(Class<?> interfaceType) {
    return interfaceType.getName().endsWith("MessageListener");
  }

  private static Set<String> ejbClassNamesIn(ClassLoader module) {
    return Descriptors.find(module, "ejb-jar.xml", BEAN_CLASS).stream()
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }

  /** Uses the annotations that CDI sees, which other extensions may have changed. */
  boolean requiresTransaction(AnnotatedType<?> bean, AnnotatedMethod<?> method) {
    return requiresTransaction(
        bean.getJavaClass(),
        bean.getAnnotations(),
        method.getJavaMember(),
        method.getAnnotations());
  }

  /** Uses the annotations in the class file. */
  boolean requiresTransaction(Class<?> bean, Method method) {
    return requiresTransaction(
        bean, List.of(bean.getAnnotations()), method, List.of(method.getAnnotations()));
  }

  private boolean requiresTransaction(
      Class<?> bean,
      Collection<Annotation> beanAnnotations,
      Method method,
      Collection<Annotation> methodAnnotations) {
    int modifiers = method.getModifiers();
    if (Modifier.isPrivate(modifiers)
        || Modifier.isStatic(modifiers)
        || Modifier.isFinal(modifiers)
        || method.getDeclaringClass() == Object.class) {
      return false;
    }
    if (!isSessionBean(bean)) {
      return find(Transactional.class, methodAnnotations, beanAnnotations)
          .filter(found -> found.value() == Transactional.TxType.REQUIRED)
          .isPresent();
    }
    return Modifier.isPublic(modifiers)
        && find(TransactionManagement.class, List.of(), beanAnnotations)
            .map(found -> found.value() == TransactionManagementType.CONTAINER)
            .orElse(true)
        && find(
                TransactionAttribute.class,
                methodAnnotations,
                List.of(method.getDeclaringClass().getAnnotations()))
            .map(found -> found.value() == TransactionAttributeType.REQUIRED)
            .orElse(true);
  }

  /** The annotation of the method, else that of its class. Either may come from a stereotype. */
  private static <A extends Annotation> Optional<A> find(
      Class<A> type,
      Collection<Annotation> methodAnnotations,
      Collection<Annotation> classAnnotations) {
    return Stream.of(methodAnnotations, classAnnotations)
        .flatMap(
            all ->
                Stream.concat(
                    all.stream(),
                    all.stream().map(one -> one.annotationType().getAnnotation(type))))
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  /** Whether the called bean names the exception in {@code dontRollbackOn}. */
  static boolean isInDontRollbackOn(InvocationContext call, Exception thrown) {
    return find(
            Transactional.class,
            List.of(call.getMethod().getAnnotations()),
            List.of(call.getTarget().getClass().getAnnotations()))
        .stream()
        .flatMap(declaration -> Stream.<Class<?>>of(declaration.dontRollbackOn()))
        .anyMatch(type -> type.isInstance(thrown));
  }

  /** Whether the exception is an {@code @ApplicationException(rollback = false)}. */
  static boolean isApplicationExceptionWithoutRollback(Throwable thrown) {
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      ApplicationException declaration = type.getDeclaredAnnotation(ApplicationException.class);
      if (declaration != null) {
        return !declaration.rollback() && (declaration.inherited() || type == thrown.getClass());
      }
    }
    return false;
  }
}
