/** The adapter for Stripe, and the model for a provider with an API of its own. */
package org.justonce.provider.stripe;
