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

/** Tracks changes to the JPA entities that were detached between calls of transactional beans. */
final class DetachedEntities {

  /** One detached instance of a row. */
  private static final class DetachedCopy {
    final Object entity;

    /** The values that need no saving, because the row has them or a bean has merged them. */
    final EntityState savedState;

    /** Whether the entity was changed while it was managed, and no bean has merged the change. */
    boolean unmerged;

    DetachedCopy(Object entity, EntityState savedState, boolean unmerged) {
      this.entity = entity;
      this.savedState = savedState;
      this.unmerged = unmerged;
    }
  }

  private record RowId(Class<?> type, Object id) {}

  private final ManagedEntities managed;
  private final EntityManager entityManager;
  private final Map<RowId, List<DetachedCopy>> copies = new LinkedHashMap<>();

  /** The changed entities whose old values a query or a bean may have read. */
  private final Set<Object> staleReads = Collections.newSetFromMap(new IdentityHashMap<>());

  DetachedEntities(ManagedEntities managed) {
    this.managed = managed;
    this.entityManager = managed.entityManager();
  }

  /** Clears the persistence context. {@code changed} are the entities with unflushed changes. */
  void detachAll(List<Object> changed) {
    recordReloadedRows();
    Set<Object> unchanged = Collections.newSetFromMap(new IdentityHashMap<>());
    unchanged.addAll(managed.all());
    changed.forEach(unchanged::remove);
    unchanged.forEach(entity -> add(new DetachedCopy(entity, stateOf(entity), false)));
    entityManager.clear();
    for (Object entity : changed) {
      add(new DetachedCopy(entity, stateOf(find(entity).orElse(entity)), true));
      entityManager.clear();
    }
  }

  private void add(DetachedCopy copy) {
    copies.computeIfAbsent(rowOf(copy.entity), row -> new ArrayList<>()).add(copy);
  }

  /** Records which changes the returning bean has merged, and forgets the entities it removed. */
  void recordMerges() {
    recordMerges(copy -> true);
  }

  /** Records the changes that the operation (the idempotent resource method) merged by itself. */
  void recordMergesByOperation() {
    recordMerges(copy -> !copy.unmerged);
  }

  private void recordMerges(Predicate<DetachedCopy> candidates) {
    if (copies.isEmpty()) {
      return;
    }
    for (Object entity : managed.all()) {
      if (!entityManager.contains(entity)) {
        copies.remove(rowOf(entity));
      }
      for (DetachedCopy copy : copies.getOrDefault(rowOf(entity), List.of())) {
        if (candidates.test(copy)) {
          recordMerge(copy, stateOf(entity));
        }
      }
    }
  }

  private void recordMerge(DetachedCopy copy, EntityState managedState) {
    EntityState current = stateOf(copy.entity);
    List<Attribute<?, ?>> changes = current.differencesFrom(copy.savedState);
    copy.unmerged &=
        changes.stream()
            .anyMatch(
                attribute ->
                    EntityState.isBasicOrEmbedded(attribute)
                        && managedState.hasSameValue(copy.savedState, attribute));
    changes.stream()
        .filter(attribute -> managedState.hasSameValue(current, attribute))
        .forEach(attribute -> copy.savedState.copyValue(attribute, current));
    if (!isChanged(copy)) {
      staleReads.remove(copy.entity);
    }
  }

  /** Records a stale read for each row reloaded while its detached copy has changes. */
  private void recordReloadedRows() {
    if (copies.isEmpty()) {
      return;
    }
    managed.all().stream()
        .flatMap(entity -> copies.getOrDefault(rowOf(entity), List.of()).stream())
        .filter(this::isChanged)
        .forEach(copy -> staleReads.add(copy.entity));
  }

  /** Records a query, which does not see the changes to detached entities. */
  void recordQuery() {
    allCopies().filter(this::isChanged).forEach(copy -> staleReads.add(copy.entity));
  }

  /** Records managed entities whose changes were not flushed before a query. */
  void recordStaleReads(List<Object> changed) {
    staleReads.addAll(changed);
  }

  private boolean isChanged(DetachedCopy copy) {
    return stateOf(copy.entity).differencesFrom(copy.savedState).stream()
        .anyMatch(copy.savedState::has);
  }

  /** Whether the operation has changed an entity before it was detached, and no bean merged it. */
  boolean hasUnmergedChange() {
    return allCopies().anyMatch(copy -> copy.unmerged);
  }

  /** The changes that are not saved, each as a name like {@code Account.balance}. */
  List<String> changedAttributes() {
    return allCopies()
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
  boolean trySaveChanges() {
    recordReloadedRows();
    if (!staleReads.isEmpty()) {
      return false;
    }
    for (DetachedCopy copy : allCopies().toList()) {
      List<Attribute<?, ?>> changes = changesOf(copy);
      if (changes.isEmpty() ? copy.unmerged : !trySave(copy, changes)) {
        return false;
      }
    }
    return true;
  }

  private boolean trySave(DetachedCopy copy, List<Attribute<?, ?>> changes) {
    entityManager.flush();
    entityManager.clear();
    Optional<Object> row = find(copy.entity);
    if (row.isEmpty()) {
      return false;
    }
    EntityState storedState = stateOf(row.get());
    changes.forEach(attribute -> storedState.load(attribute, row.get()));
    if (!changes.stream()
        .allMatch(
            attribute ->
                EntityState.isBasicOrEmbedded(attribute)
                    && storedState.hasSameValue(copy.savedState, attribute))) {
      return false;
    }
    // A JPA provider may miss a reflective change to a managed entity, so merge a detached one.
    entityManager.clear();
    changes.forEach(attribute -> EntityState.copy(attribute, copy.entity, row.get()));
    entityManager.merge(row.get());
    return true;
  }

  private List<Attribute<?, ?>> changesOf(DetachedCopy copy) {
    EntityState current = stateOf(copy.entity);
    // A lazy attribute that has a value by now was either loaded or set. Only the row tells which.
    for (Attribute<?, ?> attribute : current.differencesFrom(copy.savedState)) {
      if (!copy.savedState.has(attribute)) {
        find(copy.entity).ifPresent(row -> copy.savedState.load(attribute, row));
      }
    }
    return current.differencesFrom(copy.savedState);
  }

  private Stream<DetachedCopy> allCopies() {
    return copies.values().stream().flatMap(List::stream);
  }

  private Optional<Object> find(Object entity) {
    return Optional.<Object>ofNullable(entityManager.find(entity.getClass(), managed.idOf(entity)))
        .map(ManagedEntities::withoutProxy);
  }

  private RowId rowOf(Object entity) {
    return new RowId(entity.getClass(), managed.idOf(entity));
  }

  private EntityState stateOf(Object entity) {
    return new EntityState(entityManager.getEntityManagerFactory(), entity);
  }
}
