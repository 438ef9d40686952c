package org.justonce.provider.reconcile;

import org.justonce.platform.OnDerby;

@OnDerby
class CaptureFailuresDerbyTest extends CaptureFailuresContract {}
