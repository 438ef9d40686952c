package org.justonce.application;

import jakarta.enterprise.context.Dependent;
import org.justonce.platform.StandaloneMode;

/** Tells the idempotency and messaging libraries that they run in Justonce itself. */
@Dependent
class OwnApplicationMarker implements StandaloneMode {}
