package org.justonce.messaging.maintenance;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.List;
import org.justonce.messaging.InboxEntry;
import org.justonce.messaging.MessageFailure;
import org.justonce.messaging.OutboxEvent;
import org.justonce.sql.LayersUnit;

/**
 * Tells which messaging entities the application's persistence unit has. An application that has
 * none uses no messages, so the messaging tables are never queried.
 *
 * <p>Transaction: required. A JPA provider that has not started yet may need the database.
 */
@ApplicationScoped
@Transactional
public class MessageEntities {

  private static final List<Class<?>> ALL =
      List.of(InboxEntry.class, MessageFailure.class, OutboxEvent.class);

  @Inject @LayersUnit private EntityManager entityManager;

  /** Whether the persistence unit has any messaging entity. */
  public boolean areInUse() {
    return missing().size() < ALL.size();
  }

  /** Returns the class names of the messaging entities that the persistence unit lacks. */
  public List<String> missing() {
    List<Class<?>> known =
        entityManager.getMetamodel().getEntities().stream()
            .<Class<?>>map(entity -> entity.getJavaType())
            .toList();
    return ALL.stream().filter(entity -> !known.contains(entity)).map(Class::getName).toList();
  }
}
