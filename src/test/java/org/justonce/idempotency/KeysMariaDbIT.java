package org.justonce.idempotency;

import org.justonce.platform.OnMariaDb;

/** Runs the idempotency store tests on MariaDB. */
@OnMariaDb
class KeysMariaDbIT extends KeysContracts {}
