package org.justonce.messaging;

import org.justonce.fixture.OnH2;

/** Runs the inbox and outbox store tests on H2. */
@OnH2
class MessagesH2Test extends MessagesContracts {}
