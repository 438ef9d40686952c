package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.order.value.MoneyAtRisk;

/**
 * An operator's command that moves money, ready for {@link ApprovalGate} to check and execute.
 *
 * @param operator the name of the operator who gave the command
 * @param stake takes the locks and computes the amount at risk; empty if nothing will change
 */
record MoneyAction<T>(
    MoneyRequest request,
    String operator,
    Supplier<Optional<MoneyAtRisk>> stake,
    Supplier<T> execution) {}
