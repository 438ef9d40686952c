package org.justonce.inquiry;

import org.justonce.platform.OnDerby;

@OnDerby
class BusinessDaysDerbyTest extends BusinessDaysContract {}
