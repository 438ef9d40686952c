/**
 * The few values that all business packages share: a tenant's scope, a rejection, the business day
 * and the format of amounts.
 */
package org.justonce.business;
