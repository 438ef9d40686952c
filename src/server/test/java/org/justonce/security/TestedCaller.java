package org.justonce.security;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.justonce.fixture.Proxies;

/** Runs test code with a given {@link CurrentCaller}. */
public final class TestedCaller {
  private TestedCaller() {}

  public static <T> T runAs(ApiClient caller, Supplier<T> work) {
    HttpServletRequest request =
        Proxies.of(HttpServletRequest.class, (proxy, method, arguments) -> caller);
    AtomicReference<T> result = new AtomicReference<>();
    try {
      CurrentCaller.runChainAsCaller(
          request, null, (servedRequest, response) -> result.set(work.get()));
    } catch (IOException | ServletException e) {
      throw new IllegalStateException(e);
    }
    return result.get();
  }
}
