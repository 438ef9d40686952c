/**
 * What the library needs of a Jakarta EE container beside its standards: a scope without a proxy,
 * and the exception for an unsafe set-up.
 */
package org.justonce.container;
