/**
 * Watches JTA transactions: which ones a request has committed, and whether one is safe to commit.
 */
package org.justonce.transaction;
