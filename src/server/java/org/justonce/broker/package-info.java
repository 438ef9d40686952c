/**
 * The embedded message broker: the one package that knows Artemis, loaded only where it is switched
 * on. The watches of queues and of a pair of brokers, and consumers for a broker that cannot drive
 * the listeners. Uses {@code application}, {@code platform} and {@code messaging}.
 */
package org.justonce.broker;
