package org.justonce.provider;

import org.justonce.platform.OnDerby;

@OnDerby
class SharedMoneyDerbyTest extends SharedMoneyContract {}
