package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.messaging.outbox.OutboxTable;

/** The server has its schema to itself, so no other application appends to its outbox. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@Dependent
class ExclusiveOutboxTable extends OutboxTable {

  @Override
  public boolean mayBeShared() {
    return false;
  }
}
