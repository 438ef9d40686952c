/** Money that providers hold on customers' cards. Only the services in {@code order} change it. */
package org.justonce.order.authorization;
