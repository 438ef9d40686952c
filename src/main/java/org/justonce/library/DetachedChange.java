package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.Attribute.PersistentAttributeType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What an operation has changed in an entity outside any bean. The entity is detached, so a bean
 * has to merge it.
 *
 * @param before the values in the row of those basic attributes that were changed
 */
record DetachedChange(Class<?> type, Object id, Map<Member, Object> before) {

  /** Reads the row of the entity, which must be detached. */
  static DetachedChange of(Object entity, ManagedEntities entities) {
    EntityManager entityManager = entities.entityManager();
    Object id = entities.idOf(entity);
    Object row = entityManager.find(entity.getClass(), id);
    Map<Member, Object> before = new HashMap<>();
    if (row != null) {
      entityManager.getMetamodel().entity(entity.getClass()).getSingularAttributes().stream()
          .filter(one -> one.getPersistentAttributeType() == PersistentAttributeType.BASIC)
          .map(Attribute::getJavaMember)
          .filter(member -> !Objects.deepEquals(read(member, entity), read(member, row)))
          .forEach(member -> before.put(member, read(member, row)));
    }
    return new DetachedChange(entity.getClass(), id, before);
  }

  /** Whether the bean that has just returned holds the entity, with none of the old values. */
  boolean isTakenUp(ManagedEntities entities) {
    if (!entities.include(type, id)) {
      return false;
    }
    Object row = entities.entityManager().find(type, id);
    return row == null
        || before.entrySet().stream()
            .noneMatch(old -> Objects.deepEquals(old.getValue(), read(old.getKey(), row)));
  }

  private static Object read(Member member, Object entity) {
    try {
      ((AccessibleObject) member).setAccessible(true);
      return member instanceof Field field ? field.get(entity) : ((Method) member).invoke(entity);
    } catch (ReflectiveOperationException e) {
      throw new PersistenceException("Cannot read " + member, e);
    }
  }
}
