package org.justonce.messaging;

import org.justonce.platform.OnH2;

@OnH2
class MessagesH2Test extends MessagesContracts {}
