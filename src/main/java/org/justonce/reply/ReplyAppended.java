package org.justonce.reply;

/** The answer to a message is to be sent; after the commit it is time to do it. */
public record ReplyAppended(String consumer, String messageId) {}
