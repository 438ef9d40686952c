package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.order.value.Stake;

/**
 * An operator's command that moves money, ready for {@link MoneyGate} to check and execute.
 *
 * @param operator the name of the operator who gave the command
 * @param stake takes the locks and computes the amount at risk; empty if nothing will change
 */
record MoneyAction<T>(
    MoneyRequest request, String operator, Supplier<Optional<Stake>> stake, Supplier<T> work) {}
