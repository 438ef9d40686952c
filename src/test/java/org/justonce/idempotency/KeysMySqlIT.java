package org.justonce.idempotency;

import org.justonce.fixture.OnMySql;

/** Runs the idempotency store tests on MySQL. */
@OnMySql
class KeysMySqlIT extends KeysContracts {}
