/**
 * Replies to JMS requests, with the status and body that the HTTP API would return. Uses {@code
 * application}, {@code messaging} and {@code platform}.
 */
package org.justonce.reply;
