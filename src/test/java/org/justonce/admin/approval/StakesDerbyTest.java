package org.justonce.admin.approval;

import org.justonce.platform.OnDerby;

@OnDerby
class StakesDerbyTest extends StakesContract {}
