/** Tests of payments, providers, refunds and disputes. */
package org.justonce.it.payments;
