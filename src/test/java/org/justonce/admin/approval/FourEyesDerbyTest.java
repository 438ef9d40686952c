package org.justonce.admin.approval;

import org.justonce.platform.OnDerby;

@OnDerby
class FourEyesDerbyTest extends FourEyesContract {}
