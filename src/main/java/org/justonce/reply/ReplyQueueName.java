package org.justonce.reply;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.messaging.UnusableMessageException;
import org.justonce.platform.Identifiers;

/**
 * Reads the name in {@code JMSReplyTo} as the providers do. Justonce may send to its own queues and
 * to those of all partners, and a sender may not: a reply must not do it for them.
 */
final class ReplyQueueName {
  private static final int MAX_LENGTH = 255;
  private static final String OWN = "justonce.";
  private static final String ANSWERS = "answers.";

  /** ActiveMQ Classic reads a name as a list, with prefixes and wildcards. */
  private static final Pattern MAY_REACH_OWN =
      Pattern.compile("(^|,|://)[\\x00-\\x20]*(DLQ|justonce)\\.|(^|[.,/])[\\x00-\\x20]*[*>]");

  /**
   * IBM MQ's {@code queue://MANAGER/NAME?options}, and its topics. To ActiveMQ the manager would be
   * the beginning of the name, so it must not look like a partner's queue.
   */
  private static final Pattern MQ_URI =
      Pattern.compile(
          "(?<scheme>queue://(?!answers\\.)[\\w.%]*/|topic://)(?<name>[^?]*)(\\?(?<options>.*))?",
          Pattern.DOTALL);

  /** Those that say how a reply is written. Others can replace the name, or the user who sends. */
  private static final Pattern MQ_OPTION =
      Pattern.compile("(targetClient|persistence|priority|expiry|CCSID|encoding)=-?[0-9]+");

  /** The value of any provider's option may name a queue. */
  private static final Pattern OPTIONS = Pattern.compile("\\?.*", Pattern.DOTALL);

  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  /** The temporary queues of IBM MQ and ActiveMQ Classic. Those of others have no dot. */
  private static final Pattern TEMPORARY = Pattern.compile("AMQ\\.\\p{XDigit}{16}|ID:.+");

  private ReplyQueueName() {}

  /**
   * The name to which replies are sent. On IBM MQ a reply is persistent only if its request was,
   * since a temporary queue rejects persistent messages.
   */
  static String forSending(String name, boolean isPersistent) {
    Matcher uri = MQ_URI.matcher(name);
    if (!uri.matches()) {
      return name;
    }
    List<String> options = new ArrayList<>(options(uri));
    if (!isPersistent
        && name.startsWith("queue")
        && options.stream().noneMatch(option -> option.startsWith("persistence="))) {
      options.add("persistence=1");
    }
    return name.substring(0, uri.end("name"))
        + (options.isEmpty() ? "" : "?" + String.join("&", options));
  }

  /**
   * Whether IBM MQ drops the properties of what is sent there, for a receiver that reads no RFH2
   * header.
   */
  static boolean dropsProperties(String name) {
    Matcher uri = MQ_URI.matcher(name);
    return uri.matches() && options(uri).contains("targetClient=1");
  }

  /**
   * Whether a broker has made the name up; Artemis takes a UUID. A reply address from AMQP or IBM
   * MQ shows in no other way that it is temporary.
   */
  static boolean looksTemporary(String name) {
    return Identifiers.isWellFormed(name) || TEMPORARY.matcher(base(name)).matches();
  }

  private static List<String> options(Matcher uri) {
    return Stream.of(Objects.toString(uri.group("options"), "").split("&", -1))
        .filter(MQ_OPTION.asMatchPredicate())
        .toList();
  }

  /**
   * Throws unless the sender may have replies sent there.
   *
   * @param sender null for one that is not kept apart from others
   * @param own the destinations of this application
   */
  static void check(String name, String sender, Set<String> own) {
    String base = base(name);
    if (base.isEmpty() || name.length() > MAX_LENGTH || base.startsWith(OWN)) {
      throw new UnusableMessageException(
          "JMSReplyTo names no queue for answers: it has 1 to 255 characters, and does not begin with justonce.");
    }
    String listed =
        OPTIONS
            .matcher(base)
            .replaceFirst(
                options -> Matcher.quoteReplacement(options.group().replaceAll("[?&=]", ",")));
    List<String> parts = Stream.of(listed.split(",|://|::", -1)).map(String::trim).toList();
    if (MAY_REACH_OWN.matcher(name).find()
        || MAY_REACH_OWN.matcher(listed).find()
        || own.stream().map(ReplyQueueName::base).anyMatch(parts::contains)) {
      throw new UnusableMessageException(
          "JMSReplyTo must name one queue of the sender, without wildcards.");
    }
    if (sender != null && !parts.stream().allMatch(part -> belongsTo(sender, part))) {
      throw new UnusableMessageException(
          "JMSReplyTo must be " + ANSWERS + sender + ", a queue below it, or a temporary queue.");
    }
  }

  private static boolean belongsTo(String sender, String queue) {
    return !queue.contains(".")
        || (queue + ".").startsWith(ANSWERS + sender + ".")
        || TEMPORARY.matcher(queue).matches();
  }

  /** Without the queue manager and the options of an IBM MQ URI, and with its escapes decoded. */
  private static String base(String name) {
    Matcher uri = MQ_URI.matcher(name);
    return ESCAPE
        .matcher(uri.matches() ? uri.group("name") : name)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    Character.toString(HexFormat.fromHexDigits(escape.group(1)))))
        .trim();
  }
}
