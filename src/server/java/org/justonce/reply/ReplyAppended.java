package org.justonce.reply;

/** A CDI event: the named JMS consumer has stored a reply, which can be sent after the commit. */
public record ReplyAppended(String consumer, String messageId) {}
