package org.justonce.idempotency;

import org.justonce.platform.OnH2;

@OnH2
class KeysH2Test extends KeysContracts {}
