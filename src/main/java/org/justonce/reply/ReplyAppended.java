package org.justonce.reply;

/** An answer is to be sent; after the commit it is time to do it. */
public record ReplyAppended() {}
