/** Background work at providers: refunds, captures, releases, and polls for missed webhooks. */
package org.justonce.provider.reconcile;
