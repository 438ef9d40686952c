package org.justonce.messaging;

import org.justonce.platform.OnMariaDb;

@OnMariaDb
class MessagesMariaDbIT extends MessagesContracts {}
