package org.justonce.admin.approval;

import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.order.value.Stake;

/**
 * An operator's decision about money, as {@link MoneyGate} takes it.
 *
 * @param operator the name of who has made it
 * @param stake takes the locks; empty if the work will change nothing
 */
record MoneyAction<T>(
    MoneyRequest request, String operator, Supplier<Optional<Stake>> stake, Supplier<T> work) {}
