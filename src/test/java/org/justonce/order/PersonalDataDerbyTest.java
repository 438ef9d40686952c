package org.justonce.order;

import org.justonce.platform.OnDerby;

@OnDerby
class PersonalDataDerbyTest extends PersonalDataContract {}
