package org.justonce.messaging;

import org.justonce.fixture.OnMariaDb;

/** Runs the inbox and outbox store tests on MariaDB. */
@OnMariaDb
class MessagesMariaDbIT extends MessagesContracts {}
