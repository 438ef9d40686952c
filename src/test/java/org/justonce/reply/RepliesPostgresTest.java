package org.justonce.reply;

import org.justonce.platform.OnPostgres;

@OnPostgres
class RepliesPostgresTest extends RepliesContract {}
