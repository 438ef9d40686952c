/**
 * The demo that {@code ./mvnw -q -Pdemo} runs. It sends a shop's traffic, with duplicates, to a
 * development server through HTTP, webhooks and JMS. Start at {@link org.justonce.demo.Scenario}.
 * {@link org.justonce.demo.Sandbox} starts the test provider and the example shop instead, and
 * {@link org.justonce.demo.Sample} fills the server with a small business. It uses the client
 * library and nothing of the server, and is not in the WAR.
 */
package org.justonce.demo;
