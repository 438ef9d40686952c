package org.justonce.idempotency;

import org.justonce.fixture.OnH2;

/** Runs the idempotency store tests on H2. */
@OnH2
class KeysH2Test extends KeysContracts {}
