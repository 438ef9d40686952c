/**
 * Payment providers, whatever their kind: {@link org.justonce.provider.ProviderProtocol}, which
 * each adapter implements, the types that cross it, the settings, and the state of each account.
 * The adapters are {@code stripe} and {@code generic}; {@code checkout}, {@code inbound} and {@code
 * reconcile} use them through {@link org.justonce.provider.PaymentProvider}.
 */
package org.justonce.provider;
