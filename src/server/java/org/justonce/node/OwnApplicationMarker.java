package org.justonce.node;

import jakarta.enterprise.context.Dependent;
import org.justonce.container.StandaloneMode;

/** Tells the idempotency and messaging libraries that they run in Justonce, not in another WAR. */
@Dependent
class OwnApplicationMarker implements StandaloneMode {}
