package org.justonce.messaging;

import org.justonce.fixture.OnMySql;

/** Runs the inbox and outbox store tests on MySQL. */
@OnMySql
class MessagesMySqlIT extends MessagesContracts {}
