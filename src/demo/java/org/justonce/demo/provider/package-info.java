/**
 * The test provider: a payment provider for development, with a payment page and without money. It
 * speaks the generic provider protocol. Start at {@link org.justonce.demo.provider.TestProvider}.
 */
package org.justonce.demo.provider;
