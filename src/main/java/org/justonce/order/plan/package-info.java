/**
 * Operators' corrections, and the plan that says what a command will do to orders before it is
 * approved or executed. These values depend on no entity and no service.
 */
package org.justonce.order.plan;
