/** The shop's REST resource for refunds. */
package org.justonce.refund.api;
