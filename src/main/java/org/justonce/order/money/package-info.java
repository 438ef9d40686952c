/**
 * What happens to money after it has arrived: refunds, disputes, and operators' decisions and
 * corrections. Each command locks its orders and receipts, and plans by the balances of {@code
 * order.receipt}. Uses the entities and stores of {@code order}.
 */
package org.justonce.order.money;
