package org.justonce.outbound;

import jakarta.inject.Inject;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.core5.http.HttpHost;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.node.Configured;
import org.justonce.setting.Setting;

/** The HTTP proxy of the settings {@code justonce.proxy.*}, if there is one. */
@NodeSingleton
public class OutboundProxy {

  private static final Pattern URL =
      Pattern.compile("http://(?:([^:@]+):(.*)@)?([\\w.-]+):([0-9]{1,5})/?");

  private final Optional<Matcher> url;
  private final List<String> directHosts;

  /** Throws if the URL is malformed. The message omits the URL, which may hold a password. */
  @Inject
  public OutboundProxy(
      @ConfigProperty(name = "justonce.proxy.url") Optional<String> url,
      @Configured(Setting.PROXY_EXCEPT) String bypassList) {
    this.url = url.map(URL::matcher);
    if (this.url.filter(parts -> !parts.matches()).isPresent()) {
      throw new IllegalArgumentException(
          "justonce.proxy.url must be http://host:port or http://user:password@host:port");
    }
    this.directHosts =
        Stream.of(bypassList.toLowerCase(Locale.ROOT).split(",", -1))
            .map(name -> name.strip().replaceFirst("^\\*?\\.", ""))
            .toList();
  }

  /** No proxy: all connections are direct. */
  public static OutboundProxy none() {
    return new OutboundProxy(Optional.empty(), "");
  }

  public OutboundProxy withoutBypassList() {
    return new OutboundProxy(url.map(Matcher::group), "");
  }

  public boolean isUsedFor(String host) {
    String name = host.toLowerCase(Locale.ROOT).replace("[", "").replace("]", "");
    return url.isPresent()
        && directHosts.stream()
            .noneMatch(direct -> name.equals(direct) || name.endsWith("." + direct));
  }

  Optional<HttpHost> host() {
    return url.map(parts -> new HttpHost(parts.group(3), Integer.parseInt(parts.group(4))));
  }

  Optional<UsernamePasswordCredentials> credentials() {
    return url.filter(parts -> parts.group(1) != null)
        .map(
            parts ->
                new UsernamePasswordCredentials(
                    decoded(parts.group(1)), decoded(parts.group(2)).toCharArray()));
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
