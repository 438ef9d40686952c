/** Starts and stops the periodic jobs that the features declare. */
package org.justonce.node.job;
