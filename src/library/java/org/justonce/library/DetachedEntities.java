package org.justonce.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.metamodel.Attribute;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The entities that {@link ContextPerBean} has detached, and what the operation changes in them.
 */
final class DetachedEntities {

  /** One detached instance of a row. */
  private static final class Copy {
    final Object entity;

    /** The values that need no saving: those of the row, or those that a bean has merged since. */
    final EntityState saved;

    /** Whether the operation changed it while it was managed, and no bean has merged that. */
    boolean unmerged;

    Copy(Object entity, EntityState saved, boolean unmerged) {
      this.entity = entity;
      this.saved = saved;
      this.unmerged = unmerged;
    }
  }

  private record Row(Class<?> type, Object id) {}

  private final ManagedEntities managed;
  private final EntityManager entityManager;
  private final Map<Row, List<Copy>> copies = new LinkedHashMap<>();

  /** The changed entities whose old values a query or a bean may have read. */
  private final Set<Object> missed = Collections.newSetFromMap(new IdentityHashMap<>());

  DetachedEntities(ManagedEntities managed) {
    this.managed = managed;
    this.entityManager = managed.entityManager();
  }

  /**
   * Clears the persistence context.
   *
   * @param changed the entities that differ from their rows
   */
  void detachAll(List<Object> changed) {
    noteRowsReadAgain();
    Set<Object> unchanged = Collections.newSetFromMap(new IdentityHashMap<>());
    unchanged.addAll(managed.all());
    changed.forEach(unchanged::remove);
    unchanged.forEach(entity -> add(new Copy(entity, stateOf(entity), false)));
    entityManager.clear();
    for (Object entity : changed) {
      add(new Copy(entity, stateOf(find(entity).orElse(entity)), true));
      entityManager.clear();
    }
  }

  private void add(Copy copy) {
    copies.computeIfAbsent(rowOf(copy.entity), row -> new ArrayList<>()).add(copy);
  }

  /** Notes which changes the bean that is returning has merged, or made needless by a removal. */
  void noteMerges() {
    noteMerges(copy -> true);
  }

  /** Notes which changes to detached entities the operation has merged by itself. */
  void noteMergesByTheOperation() {
    noteMerges(copy -> !copy.unmerged);
  }

  private void noteMerges(Predicate<Copy> candidates) {
    if (copies.isEmpty()) {
      return;
    }
    for (Object entity : managed.all()) {
      if (!entityManager.contains(entity)) {
        copies.remove(rowOf(entity));
      }
      for (Copy copy : copies.getOrDefault(rowOf(entity), List.of())) {
        if (candidates.test(copy)) {
          noteMerge(copy, stateOf(entity));
        }
      }
    }
  }

  private void noteMerge(Copy copy, EntityState ofBean) {
    EntityState current = stateOf(copy.entity);
    List<Attribute<?, ?>> changes = current.differencesFrom(copy.saved);
    copy.unmerged &=
        changes.stream()
            .anyMatch(
                attribute ->
                    EntityState.isOwnColumn(attribute) && ofBean.agreesWith(copy.saved, attribute));
    changes.stream()
        .filter(attribute -> ofBean.agreesWith(current, attribute))
        .forEach(attribute -> copy.saved.take(attribute, current));
    if (!isChanged(copy)) {
      missed.remove(copy.entity);
    }
  }

  /** A row that was loaded once more lacks the changes to its detached copies. */
  private void noteRowsReadAgain() {
    if (copies.isEmpty()) {
      return;
    }
    managed.all().stream()
        .flatMap(entity -> copies.getOrDefault(rowOf(entity), List.of()).stream())
        .filter(this::isChanged)
        .forEach(copy -> missed.add(copy.entity));
  }

  /** Notes a query, which does not see the changes to detached entities. */
  void noteQuery() {
    all().filter(this::isChanged).forEach(copy -> missed.add(copy.entity));
  }

  /** Notes managed entities whose changes were not flushed before a query. */
  void noteMissedByAQuery(List<Object> changed) {
    missed.addAll(changed);
  }

  private boolean isChanged(Copy copy) {
    return stateOf(copy.entity).differencesFrom(copy.saved).stream().anyMatch(copy.saved::has);
  }

  /** Whether the operation has changed an entity before it was detached, and no bean merged it. */
  boolean includeAnUnmergedChange() {
    return all().anyMatch(copy -> copy.unmerged);
  }

  /** The changes that are not saved, each as a name like {@code Account.balance}. */
  List<String> changedAttributes() {
    return all()
        .flatMap(
            copy ->
                changesOf(copy).stream()
                    .map(
                        attribute ->
                            copy.entity.getClass().getSimpleName() + "." + attribute.getName()))
        .toList();
  }

  /**
   * Writes the changed attributes to their rows, whose other attributes stay as they are now.
   *
   * @return false if the operation may have acted on an old value, or a change concerns a
   *     relationship, a collection, or an attribute that was changed elsewhere too; then the
   *     transaction must be rolled back
   */
  boolean saveChanges() {
    noteRowsReadAgain();
    if (!missed.isEmpty()) {
      return false;
    }
    for (Copy copy : all().toList()) {
      List<Attribute<?, ?>> changes = changesOf(copy);
      if (changes.isEmpty() ? copy.unmerged : !save(copy, changes)) {
        return false;
      }
    }
    return true;
  }

  private boolean save(Copy copy, List<Attribute<?, ?>> changes) {
    entityManager.flush();
    entityManager.clear();
    Optional<Object> row = find(copy.entity);
    if (row.isEmpty()) {
      return false;
    }
    EntityState stored = stateOf(row.get());
    changes.forEach(attribute -> stored.load(attribute, row.get()));
    if (!changes.stream()
        .allMatch(
            attribute ->
                EntityState.isOwnColumn(attribute) && stored.agreesWith(copy.saved, attribute))) {
      return false;
    }
    // A provider may not notice reflection on a managed entity, so a detached one is merged.
    entityManager.clear();
    changes.forEach(attribute -> EntityState.copy(attribute, copy.entity, row.get()));
    entityManager.merge(row.get());
    return true;
  }

  private List<Attribute<?, ?>> changesOf(Copy copy) {
    EntityState current = stateOf(copy.entity);
    // A lazy attribute that has a value by now was either loaded or set. Only the row tells which.
    for (Attribute<?, ?> attribute : current.differencesFrom(copy.saved)) {
      if (!copy.saved.has(attribute)) {
        find(copy.entity).ifPresent(row -> copy.saved.load(attribute, row));
      }
    }
    return current.differencesFrom(copy.saved);
  }

  private Stream<Copy> all() {
    return copies.values().stream().flatMap(List::stream);
  }

  private Optional<Object> find(Object entity) {
    return Optional.<Object>ofNullable(entityManager.find(entity.getClass(), managed.idOf(entity)))
        .map(ManagedEntities::withoutProxy);
  }

  private Row rowOf(Object entity) {
    return new Row(entity.getClass(), managed.idOf(entity));
  }

  private EntityState stateOf(Object entity) {
    return new EntityState(entityManager.getEntityManagerFactory(), entity);
  }
}
