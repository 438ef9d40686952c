package org.justonce.provider.reconcile;

import org.justonce.platform.OnPostgres;

@OnPostgres
class CaptureFailuresPostgresTest extends CaptureFailuresContract {}
