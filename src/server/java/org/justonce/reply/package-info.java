/**
 * What the server's listeners share. {@link org.justonce.reply.ReplyingInbox} receives a message
 * through {@code messaging}, and replies with the status and body that the HTTP API would return.
 * {@link org.justonce.reply.QueueReader} names a listener's queue.
 */
package org.justonce.reply;
