/** The plan that says what a command will do to orders, before it is approved or executed. */
package org.justonce.order.plan;
