package org.justonce.idempotency;

import org.justonce.fixture.OnMariaDb;

/** Runs the idempotency store tests on MariaDB. */
@OnMariaDb
class KeysMariaDbIT extends KeysContracts {}
