/** Payment requests: opens a payment page for an order at a provider, in attempts. */
package org.justonce.provider.checkout;
