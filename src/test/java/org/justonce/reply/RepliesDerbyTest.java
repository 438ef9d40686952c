package org.justonce.reply;

import org.justonce.platform.OnDerby;

@OnDerby
class RepliesDerbyTest extends RepliesContract {}
