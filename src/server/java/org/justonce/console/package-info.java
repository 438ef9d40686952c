/**
 * The pages for operators. Each shows what the admin API answers and does what it does; no page has
 * a rule of its own. May use {@code admin} and what that may use.
 */
package org.justonce.console;
