package org.justonce.provider;

import org.justonce.platform.OnDerby;

@OnDerby
class WorkItemsDerbyTest extends WorkItemsContract {}
