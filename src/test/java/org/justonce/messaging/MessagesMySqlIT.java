package org.justonce.messaging;

import org.justonce.platform.OnMySql;

/** Runs the inbox and outbox store tests on MySQL. */
@OnMySql
class MessagesMySqlIT extends MessagesContracts {}
