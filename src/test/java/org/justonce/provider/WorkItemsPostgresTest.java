package org.justonce.provider;

import org.justonce.platform.OnPostgres;

@OnPostgres
class WorkItemsPostgresTest extends WorkItemsContract {}
