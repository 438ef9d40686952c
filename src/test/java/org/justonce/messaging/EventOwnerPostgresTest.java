package org.justonce.messaging;

import org.justonce.platform.OnPostgres;

@OnPostgres
class EventOwnerPostgresTest extends EventOwnerContract {}
