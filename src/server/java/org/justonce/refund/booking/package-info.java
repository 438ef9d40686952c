/** Books a provider's response to a refund request, and its reports of refunds and disputes. */
package org.justonce.refund.booking;
