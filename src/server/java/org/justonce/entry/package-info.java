/**
 * The server's own filters, and its mapper of exceptions. A request passes {@link
 * org.justonce.entry.EntryFilter} before it is routed, and {@link
 * org.justonce.entry.ResourceFilter} around its resource method.
 *
 * <p>These values travel beside the method calls of a request:
 *
 * <ul>
 *   <li>as request attributes, each kept by the class that is named: {@code CallerTenant}, {@code
 *       RequestBody}, {@code RequestContext} (the request id and trace), {@code KeyedRequest}
 *       (claim, permit and transaction), {@code EffectCheck} (what a failure undoes), {@code
 *       LockedRows}, {@code SecondAttempt}, {@code Transfer} (the time spent waiting for the
 *       caller), {@code FileUpload} (the file of a product import) and {@code CurrentCaller};
 *   <li>as thread locals: {@code CurrentCaller}, {@code CallContext} (the fields of log lines) and
 *       {@code CommitWatch} (whether the operation has committed something by itself);
 *   <li>with the JTA transaction: {@code PostponedChanges} (writes that go with the response) and
 *       {@code RelayWakeUp}.
 * </ul>
 */
package org.justonce.entry;
