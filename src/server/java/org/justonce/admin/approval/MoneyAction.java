package org.justonce.admin.approval;

import java.util.function.Supplier;
import org.justonce.order.plan.Plan;
import org.justonce.order.plan.PlanResult;

/**
 * An operator's command that moves money, ready for {@link ApprovalGate} to check and execute.
 *
 * @param operator the name of the operator who gave the command
 * @param planner takes the locks and plans the command
 */
record MoneyAction<T extends PlanResult>(
    MoneyRequest request, String operator, Supplier<Plan<T>> planner) {}
