/** Runs periodic work on the container's threads, such as purges and the check of the clock. */
package org.justonce.background;
