package org.justonce.messaging;

import org.justonce.platform.OnMySql;

@OnMySql
class MessagesMySqlIT extends MessagesContracts {}
