package org.justonce.application;

import jakarta.enterprise.context.Dependent;
import org.justonce.platform.OwnApplication;

/** Tells the layers that they run in Justonce itself. */
@Dependent
class OwnApplicationMarker implements OwnApplication {}
