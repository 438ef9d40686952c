/** Background work at providers: sends refunds, and asks for what webhooks have missed. */
package org.justonce.provider.reconcile;
