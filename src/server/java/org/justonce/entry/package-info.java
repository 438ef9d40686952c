/**
 * The application's own two filters. A request passes {@link org.justonce.entry.EntryFilter} before
 * it is routed, and {@link org.justonce.entry.ResourceFilter} around its resource method.
 *
 * <p>These values travel beside the method calls of a request:
 *
 * <ul>
 *   <li>as request attributes: {@code RequestState} (tenant, body, log context, what a failure
 *       undoes, the second attempt of an order), {@code ProtectedRequest} (operation, claim and
 *       permit), {@code Transfer} (the time spent waiting for the caller), {@code FileUpload} (the
 *       file of a product import) and {@code CurrentCaller};
 *   <li>as thread locals: {@code CurrentCaller}, {@code CallContext} (the fields of log lines) and
 *       {@code CommitWatch} (whether the operation has committed something by itself);
 *   <li>with the JTA transaction: {@code PostponedChanges} (writes that go with the response) and
 *       {@code RelayWakeUp}.
 * </ul>
 */
package org.justonce.entry;
