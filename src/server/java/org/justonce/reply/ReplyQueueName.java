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

/**
 * Parses and validates the name in {@code JMSReplyTo} as JMS providers would read it. A sender must
 * not be able to direct a reply to Justonce's own queues or to another sender's.
 */
final class ReplyQueueName {
  private static final int MAX_LENGTH = 255;
  private static final String OWN_PREFIX = "justonce.";
  private static final String REPLY_PREFIX = "answers.";

  /** ActiveMQ Classic reads a name as a list, with prefixes and wildcards. */
  private static final Pattern INTERNAL_QUEUE_OR_WILDCARD =
      Pattern.compile("(^|,|://)[\\x00-\\x20]*(DLQ|justonce)\\.|(^|[.,/])[\\x00-\\x20]*[*>]");

  /**
   * IBM MQ's {@code queue://MANAGER/NAME?options}, and its topics. ActiveMQ would read MANAGER as
   * the start of a queue name, so MANAGER must not look like a sender's reply queue.
   */
  private static final Pattern MQ_URI =
      Pattern.compile(
          "(?<scheme>queue://(?!answers\\.)[\\w.%]*/|topic://)(?<name>[^?]*)(\\?(?<options>.*))?",
          Pattern.DOTALL);

  /** The options that only affect how a reply is written. Others can change the queue or user. */
  private static final Pattern SAFE_MQ_OPTION =
      Pattern.compile("(targetClient|persistence|priority|expiry|CCSID|encoding)=-?[0-9]+");

  /** The value of any provider's option may name a queue. */
  private static final Pattern OPTIONS = Pattern.compile("\\?.*", Pattern.DOTALL);

  private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

  /** Matches temporary queues of IBM MQ and ActiveMQ Classic. Other brokers' names have no dot. */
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

  /** Whether IBM MQ drops message properties, because the receiver reads no RFH2 header. */
  static boolean dropsProperties(String name) {
    Matcher uri = MQ_URI.matcher(name);
    return uri.matches() && options(uri).contains("targetClient=1");
  }

  private static List<String> options(Matcher uri) {
    return Stream.of(Objects.toString(uri.group("options"), "").split("&", -1))
        .filter(SAFE_MQ_OPTION.asMatchPredicate())
        .toList();
  }

  /**
   * Throws unless the sender may have replies sent to the named destination.
   *
   * @param sender null if the broker does not identify the sender
   */
  static void check(String name, String sender, Set<String> ownDestinations) {
    String baseName = baseName(name);
    if (baseName.isEmpty() || name.length() > MAX_LENGTH || baseName.startsWith(OWN_PREFIX)) {
      throw new UnusableMessageException(
          "JMSReplyTo names no queue for answers: it has 1 to 255 characters, and does not begin with justonce.");
    }
    String nameList =
        OPTIONS
            .matcher(baseName)
            .replaceFirst(
                options -> Matcher.quoteReplacement(options.group().replaceAll("[?&=]", ",")));
    List<String> parts = Stream.of(nameList.split(",|://|::", -1)).map(String::trim).toList();
    if (INTERNAL_QUEUE_OR_WILDCARD.matcher(name).find()
        || INTERNAL_QUEUE_OR_WILDCARD.matcher(nameList).find()
        || ownDestinations.stream().map(ReplyQueueName::baseName).anyMatch(parts::contains)) {
      throw new UnusableMessageException(
          "JMSReplyTo must name one queue of the sender, without wildcards.");
    }
    if (sender != null && !parts.stream().allMatch(part -> belongsTo(sender, part))) {
      throw new UnusableMessageException(
          "JMSReplyTo must be "
              + REPLY_PREFIX
              + sender
              + ", a queue below it, or a temporary queue.");
    }
  }

  private static boolean belongsTo(String sender, String queue) {
    return !queue.contains(".")
        || (queue + ".").startsWith(REPLY_PREFIX + sender + ".")
        || TEMPORARY.matcher(queue).matches();
  }

  /** Strips the queue manager and options from an IBM MQ URI, and decodes percent escapes. */
  private static String baseName(String name) {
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
