/** The pages of messages, events and webhooks. */
package org.justonce.console.messages;
