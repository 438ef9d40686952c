package org.justonce.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.net.ApiResource.RequestMethod;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.text.StrictJson;

/** Reads Stripe's objects and paginated lists as raw JSON, the form that webhooks also have. */
record StripeReader(StripeClient client) {

  /** The items of all pages, the oldest first. */
  List<JsonObject> listAll(String query)
      throws IOException, TimeoutException, InterruptedException {
    List<JsonObject> all = new ArrayList<>();
    String after = "";
    do {
      JsonObject page = listPage(query, after);
      items(page).forEach(item -> all.add(0, item));
      after = nextCursor(page);
    } while (!after.isEmpty());
    return all;
  }

  /** Reads one page. Restarts at the first page if Stripe no longer has the event {@code after}. */
  JsonObject listPage(String query, String after)
      throws IOException, TimeoutException, InterruptedException {
    try {
      return get(
          query
              + "&limit=100"
              + (after.isEmpty() ? "" : "&starting_after=" + ProviderHttp.urlEncode(after)));
    } catch (RejectedByProviderException e) {
      if (!after.startsWith("evt_")) {
        throw e;
      }
      return listPage(query, "");
    }
  }

  static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("data").getValuesAs(JsonObject.class);
  }

  /** The id after which the next page begins; empty on the last page. */
  static String nextCursor(JsonObject page) {
    List<JsonObject> items = items(page);
    return page.getBoolean("has_more") ? items.get(items.size() - 1).getString("id") : "";
  }

  JsonObject get(String path) throws IOException, TimeoutException, InterruptedException {
    try {
      return StrictJson.object(
          StripeHttp.execute(() -> client.rawRequest(RequestMethod.GET, path, "")).body());
    } catch (StrictJson.Malformed e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
