package org.justonce.idempotency;

import org.justonce.platform.OnMySql;

@OnMySql
class KeysMySqlIT extends KeysContracts {}
