package org.justonce.order;

import org.justonce.fixture.OnDerby;

@OnDerby
class OrderPageDerbyTest extends OrderPageContract {}
