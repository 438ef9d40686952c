package org.justonce.application;

import jakarta.enterprise.context.Dependent;
import org.justonce.platform.StandaloneMode;

/** Tells the idempotency and messaging libraries that they run in Justonce, not in another WAR. */
@Dependent
class OwnApplicationMarker implements StandaloneMode {}
