/** Counts and purges the rows of inbox and outbox, if the application has these tables. */
package org.justonce.messaging.maintenance;
