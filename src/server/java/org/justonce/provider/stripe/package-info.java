/** The adapter for Stripe, and the example to follow when adding another payment provider. */
package org.justonce.provider.stripe;
