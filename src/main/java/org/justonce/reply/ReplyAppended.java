package org.justonce.reply;

/** A CDI event: the reply to a message is stored, and can be sent after the commit. */
public record ReplyAppended(String consumer, String messageId) {}
