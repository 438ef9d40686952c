package org.justonce.idempotency;

import org.justonce.platform.OnMariaDb;

@OnMariaDb
class KeysMariaDbIT extends KeysContracts {}
