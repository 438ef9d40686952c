import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Run it: {@code WEBHOOK_SECRET=whsec_... java ReceiveWebhooks.java 8001} */
public class ReceiveWebhooks {
  public static void main(String[] args) throws Exception {
    Mac mac =
        Mac.getInstance(
            "HmacSHA256"); // this server has one thread; with more, make one for each request
    mac.init(
        new SecretKeySpec(
            Base64.getDecoder().decode(System.getenv("WEBHOOK_SECRET").replace("whsec_", "")),
            "HmacSHA256"));
    HttpServer server =
        HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
    server.createContext(
        "/",
        call -> {
          String id = call.getRequestHeaders().getFirst("webhook-id"),
              sent = call.getRequestHeaders().getFirst("webhook-timestamp");
          String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
          byte[] right =
              ("v1,"
                      + Base64.getEncoder()
                          .encodeToString(
                              mac.doFinal((id + "." + sent + "." + body).getBytes(UTF_8))))
                  .getBytes(UTF_8);
          boolean good =
              Stream.of(
                          String.valueOf(call.getRequestHeaders().getFirst("webhook-signature"))
                              .split(" "))
                      .anyMatch(one -> MessageDigest.isEqual(one.getBytes(UTF_8), right))
                  && Math.abs(System.currentTimeMillis() / 1000 - Long.parseLong(sent)) < 300;
          if (good) System.out.println(body); // store it here, unless you have its id already
          call.sendResponseHeaders(good ? 204 : 401, -1);
          call.close();
        });
    server.start();
  }
}
