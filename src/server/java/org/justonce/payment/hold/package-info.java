/** Authorization holds: money that a provider has reserved for an order, but not captured. */
package org.justonce.payment.hold;
