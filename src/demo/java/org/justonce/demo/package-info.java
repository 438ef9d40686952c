/**
 * What {@code ./mvnw -q -Pdemo} runs: a shop's morning, played against a development server through
 * HTTP, webhooks and JMS. Start at {@link org.justonce.demo.Morning}. It uses the client library
 * and nothing of the server, and is no part of the WAR.
 */
package org.justonce.demo;
