package org.justonce.library;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.Attribute.PersistentAttributeType;
import jakarta.persistence.metamodel.EmbeddableType;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.PluralAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import jakarta.persistence.metamodel.Type;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.platform.Log;

/** A snapshot of an entity's loaded attributes, except its {@code @Version} attribute. */
final class EntityState {

  private static final Log LOG = Log.of(EntityState.class);

  /** How many levels of a nested value are compared. The limit stops at cyclic references. */
  private static final int MAX_DEPTH = 5;

  private final EntityManagerFactory factory;
  private final Map<Attribute<?, ?>, Object> values = new HashMap<>();

  EntityState(EntityManagerFactory factory, Object entity) {
    this.factory = factory;
    for (Attribute<?, ?> attribute :
        factory.getMetamodel().entity(entity.getClass()).getAttributes()) {
      if (!(attribute instanceof SingularAttribute<?, ?> singular && singular.isVersion())
          && factory.getPersistenceUnitUtil().isLoaded(entity, attribute.getName())) {
        load(attribute, entity);
      }
    }
  }

  /** Whether the attribute is basic or embedded, and so neither a relationship nor a collection. */
  static boolean isBasicOrEmbedded(Attribute<?, ?> attribute) {
    PersistentAttributeType type = attribute.getPersistentAttributeType();
    return type == PersistentAttributeType.BASIC || type == PersistentAttributeType.EMBEDDED;
  }

  boolean has(Attribute<?, ?> attribute) {
    return values.containsKey(attribute);
  }

  /** Whether both states have the attribute, with equal values. */
  boolean hasSameValue(EntityState other, Attribute<?, ?> attribute) {
    return has(attribute)
        && other.has(attribute)
        && Objects.equals(values.get(attribute), other.values.get(attribute));
  }

  /** The attributes of this state that the other one lacks, or has with another value. */
  List<Attribute<?, ?>> differencesFrom(EntityState other) {
    return values.keySet().stream().filter(attribute -> !hasSameValue(other, attribute)).toList();
  }

  void copyValue(Attribute<?, ?> attribute, EntityState other) {
    values.put(attribute, other.values.get(attribute));
  }

  /** Reads the attribute's value from the entity into this snapshot, even if it is lazy. */
  void load(Attribute<?, ?> attribute, Object entity) {
    try {
      if (isBasicOrEmbedded(attribute)
          && !factory.getPersistenceUnitUtil().isLoaded(entity, attribute.getName())) {
        // EclipseLink weaves this method into an entity with a lazy column.
        ManagedEntities.invoke(entity, "_persistence_checkFetched", attribute.getName());
      }
      values.put(attribute, comparableValue(attribute, entity));
    } catch (RuntimeException e) {
      LOG.trace("Cannot read " + attribute.getName() + ", so a change to it is not noticed", e);
    }
  }

  private Object comparableValue(Attribute<?, ?> attribute, Object owner) {
    Object value = read(attribute.getJavaMember(), owner);
    if (value != null && attribute instanceof PluralAttribute<?, ?, ?> plural) {
      Type<?> type = plural.getElementType();
      Stream<Object> elements =
          value instanceof Map<?, ?> map
              ? map.entrySet().stream()
                  .map(
                      entry ->
                          Arrays.asList(entry.getKey(), comparableValue(type, entry.getValue())))
              : new ArrayList<>((Collection<?>) value)
                  .stream().map(element -> comparableValue(type, element));
      return elements.collect(Collectors.groupingBy(Optional::ofNullable, Collectors.counting()));
    }
    return value == null
        ? null
        : comparableValue(((SingularAttribute<?, ?>) attribute).getType(), value);
  }

  /** A form of the value that later changes to the value do not affect. */
  private Object comparableValue(Type<?> type, Object value) {
    if (value == null) {
      return null;
    }
    if (type instanceof EntityType<?>) {
      return Optional.ofNullable(factory.getPersistenceUnitUtil().getIdentifier(value));
    }
    if (type instanceof EmbeddableType<?> embeddable) {
      Map<String, Object> parts = new HashMap<>();
      embeddable
          .getSingularAttributes()
          .forEach(part -> parts.put(part.getName(), comparableValue(part, value)));
      return parts;
    }
    return deepSnapshot(value, MAX_DEPTH);
  }

  /** Copies a value field by field, since the application's types may be mutable or lack equals. */
  private static Object deepSnapshot(Object value, int levels) {
    if (value == null || levels == 0) {
      return null;
    }
    if (value instanceof BigDecimal number) {
      return number.stripTrailingZeros();
    }
    if (value instanceof List<?> list) {
      return list.stream().map(element -> deepSnapshot(element, levels - 1)).toList();
    }
    Class<?> type = value.getClass();
    if (!type.getModule().isNamed() && !type.isArray() && type.getSuperclass() == Object.class) {
      return Stream.of(type.getDeclaredFields())
          .filter(
              field ->
                  !Modifier.isStatic(field.getModifiers())
                      && !Modifier.isTransient(field.getModifiers()))
          .map(field -> deepSnapshot(read(field, value), levels - 1))
          .toList();
    }
    // The hash code shows a change inside a mutable value, such as a date or an array.
    return List.of(
        value.getClass().isArray() ? value.getClass() : value,
        Arrays.deepHashCode(new Object[] {value}));
  }

  private static Object read(Member member, Object owner) {
    try {
      ((AccessibleObject) member).setAccessible(true);
      Object value =
          member instanceof Field field ? field.get(owner) : ((Method) member).invoke(owner);
      // EclipseLink weaves a holder around the value of a lazy relationship.
      return member.getName().startsWith("_persistence_")
          ? ManagedEntities.invoke(value, "getValue")
          : value;
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot read " + member, e);
    }
  }

  /** Sets the attribute of one entity to its value in another. */
  static void copy(Attribute<?, ?> attribute, Object from, Object to) {
    Object value = read(attribute.getJavaMember(), from);
    try {
      if (attribute.getJavaMember() instanceof Method getter) {
        Method setter =
            getter
                .getDeclaringClass()
                .getDeclaredMethod(
                    getter.getName().replaceFirst("^(get|is)", "set"), getter.getReturnType());
        setter.setAccessible(true);
        setter.invoke(to, value);
      } else {
        Field field = (Field) attribute.getJavaMember();
        field.setAccessible(true);
        field.set(to, value);
      }
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot set " + attribute.getJavaMember(), e);
    }
  }
}
