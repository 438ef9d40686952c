package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.claim.RecordMapping;

/** The server's {@code persistence.xml} lists {@code IdempotencyRecord}, and uses EclipseLink. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
class EclipseLinkRecordMapping extends RecordMapping {

  @Override
  public boolean isAvailable() {
    return true;
  }
}
