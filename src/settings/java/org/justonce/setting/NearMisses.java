package org.justonce.setting;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds names that are meant as settings, but that nothing reads. Such a name would leave the
 * default in force: {@code JUSTONCE_APPROVAL_THRESHOLD}, without its S, would leave approvals off.
 *
 * <p>A name is meant as a setting if it begins with the first word of one, such as {@code
 * JUSTONCE_DB_}, if it has a few wrong letters, or if it lacks a word or has them in another order.
 * Other names, such as a script's {@code JUSTONCE_URL}, pass.
 */
public final class NearMisses {

  private static final String PREFIX = "JUSTONCE_";
  private static final String FILE = "_FILE";

  private static final Set<String> FIRST_WORDS =
      Stream.of(Setting.values())
          .map(setting -> words(CheckSettings.variable(setting.key())).get(1))
          .collect(Collectors.toUnmodifiableSet());

  /** Of the examples, of the library alone, and of removed settings that had no effect. */
  private static final Set<String> OTHER_VARIABLES =
      Set.of(
          "JUSTONCE_BROKER_URL",
          "JUSTONCE_DB_UNIT",
          "JUSTONCE_IDEMPOTENCY_ANONYMOUS_KEYS",
          "JUSTONCE_IDEMPOTENCY_COMPATIBILITY",
          "JUSTONCE_OUTBOX_ASYNC_FACTORY",
          "JUSTONCE_OUTBOX_OWNER",
          "JUSTONCE_OUTBOX_SENDERS");

  /** A provider or route exists once it has one of these. */
  private static final Set<Setting> DEFINING =
      Set.of(Setting.ROUTE_URL, Setting.PROVIDER_URL, Setting.PROVIDER_WEBHOOK_SECRETS);

  /**
   * A setting, for one provider or route.
   *
   * @param owner the name of the provider or route as in a variable; empty for other settings
   */
  private record Named(Setting setting, String owner) {

    private static final String NO_NAME = "<name>";

    static Optional<Named> of(String variable) {
      return Setting.ofVariable(variable)
          .map(
              setting -> {
                int start = setting.key().indexOf(NO_NAME);
                int rest = setting.key().length() - start - NO_NAME.length();
                return new Named(
                    setting, start < 0 ? "" : variable.substring(start, variable.length() - rest));
              });
    }

    /** The start of the keys of all providers, or of all routes; empty for other settings. */
    static String family(Setting setting) {
      return setting.key().substring(0, Math.max(0, setting.key().indexOf(NO_NAME)));
    }

    boolean isInFamilyOf(Setting other) {
      return family(setting).equals(family(other));
    }

    String key() {
      return setting.key(owner.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    String variable() {
      return CheckSettings.variable(key());
    }
  }

  private final List<Named> configured;

  private NearMisses(Collection<String> variables) {
    this.configured = variables.stream().map(Named::of).flatMap(Optional::stream).toList();
  }

  /**
   * Returns an error message for each near miss, which names the setting that is probably meant.
   *
   * @param names of all that is configured, as keys or as environment variables
   * @param values by key or variable; a key gives the value that takes effect
   */
  public static List<String> among(
      Iterable<String> names, Function<String, Optional<String>> values) {
    Map<String, String> namesByVariable = new TreeMap<>();
    for (String name : names) {
      String variable = CheckSettings.variable(name);
      if (afterPrefix(variable).isPresent()
          && !OTHER_VARIABLES.contains(variable)
          && values.apply(name).filter(value -> !isOfKubernetes(variable, value)).isPresent()) {
        namesByVariable.put(variable, name);
      }
    }
    NearMisses search = new NearMisses(namesByVariable.keySet());
    List<String> errors = new ArrayList<>();
    namesByVariable.forEach(
        (variable, name) -> search.error(variable, name, values).ifPresent(errors::add));
    return errors;
  }

  /**
   * Whether Kubernetes defines this variable for a service. One named {@code justonce-db} gives
   * each pod {@code JUSTONCE_DB_PORT=tcp://…}, which is not our setting of that name.
   */
  public static boolean isOfKubernetes(String variable, String value) {
    return variable.matches(
            ".*_(SERVICE_(HOST|PORT(_.+)?)|PORT_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)")
        || (variable.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"));
  }

  private Optional<String> error(
      String variable, String name, Function<String, Optional<String>> values) {
    Optional<Named> known = Named.of(variable.replaceFirst(FILE + "$", ""));
    if (known.isEmpty()) {
      return closestSetting(variable).map(meant -> message(variable, "is no setting", meant));
    }
    Named named = known.get();
    if (values.apply(named.key()).isEmpty()) {
      return Optional.of(
          variable.endsWith(FILE)
              ? "%s is read only by justonce-server.jar: set %s"
                  .formatted(variable, named.variable())
              : message(name, "is no setting", named.key()));
    }
    return settingOfAnotherOwner(named)
        .map(meant -> message(variable, "names another provider or route", meant.variable()));
  }

  private static String message(String name, String fault, String meant) {
    return "%s %s (did you mean %s?): correct or remove it".formatted(name, fault, meant);
  }

  /** What follows {@code JUSTONCE_}, which may itself have a wrong letter or underscore. */
  private static Optional<String> afterPrefix(String variable) {
    return IntStream.of(9, 10, 8, 11, 7)
        .filter(length -> length < variable.length())
        .boxed()
        .min(Comparator.comparingInt(length -> typos(variable.substring(0, length), PREFIX)))
        .filter(length -> typos(variable.substring(0, length), PREFIX) <= 1)
        .map(variable::substring);
  }

  private Optional<String> closestSetting(String variable) {
    String given = afterPrefix(variable).orElseThrow().replaceFirst("^DATABASE_", "DB_");
    List<String> words = words(given);
    List<String> candidates =
        Stream.of(Setting.values())
            .flatMap(setting -> owners(setting, words).map(owner -> new Named(setting, owner)))
            .map(named -> named.variable().substring(PREFIX.length()))
            .flatMap(name -> Stream.of(name, name + FILE))
            // A comparator would count the typos again for each comparison.
            .map(name -> Map.entry(name, typos(given, name)))
            .sorted(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .toList();
    Stream<String> similar =
        Stream.concat(
            candidates.stream().filter(name -> isMistyped(given, name)),
            candidates.stream().filter(name -> lacksAtMostOneWord(words, words(name))));
    if (words.size() > 1 && FIRST_WORDS.contains(words.getFirst())) {
      List<String> siblings =
          candidates.stream().filter(name -> name.startsWith(words.getFirst() + "_")).toList();
      Stream<String> longerOrShorter =
          siblings.stream().filter(name -> name.startsWith(given) || given.startsWith(name));
      similar = Stream.of(similar, longerOrShorter, siblings.stream()).flatMap(names -> names);
    }
    return similar.findFirst().map(PREFIX::concat);
  }

  /** The providers or routes that these words may name: those that exist, or else any. */
  private Stream<String> owners(Setting setting, List<String> words) {
    if (Named.family(setting).isEmpty()) {
      return Stream.of("");
    }
    List<String> any = new ArrayList<>();
    for (int from = 0; from < words.size(); from++) {
      for (int to = from + 1; to <= words.size(); to++) {
        any.add(String.join("_", words.subList(from, to)));
      }
    }
    List<String> existing = existingOwners(setting).filter(any::contains).toList();
    return existing.isEmpty() ? any.stream() : existing.stream();
  }

  private Stream<String> existingOwners(Setting setting) {
    return configured.stream()
        .filter(named -> DEFINING.contains(named.setting()) && named.isInFamilyOf(setting))
        .map(Named::owner);
  }

  /**
   * A mistake can also give a valid name. {@code …_STIRPE_TENANTS} and {@code
   * …_STRIPE_READ_TIMEOUT} belong to providers that do not exist. {@code …_SHOP_AUT_URL} makes a
   * route shop-aut, which is taken as meant only if it has a second setting.
   */
  private Optional<Named> settingOfAnotherOwner(Named named) {
    Setting setting = named.setting();
    String owner = named.owner();
    Stream<String> others = existingOwners(setting).filter(other -> !other.equals(owner));
    if (existingOwners(setting).noneMatch(owner::equals)) {
      return others
          .filter(other -> typos(owner, other) <= 1 || owner.startsWith(other + "_"))
          .findFirst()
          .map(other -> new Named(setting, other));
    }
    if (configured.stream().anyMatch(each -> each.owner().equals(owner) && !each.equals(named))) {
      return Optional.empty();
    }
    return others
        .flatMap(other -> Stream.of(Setting.values()).map(each -> new Named(each, other)))
        .filter(meant -> meant.setting() != setting && meant.isInFamilyOf(setting))
        .filter(meant -> typos(named.variable(), meant.variable()) <= 1)
        .findFirst();
  }

  private static boolean isMistyped(String given, String name) {
    return typos(given, name) <= Math.clamp(letters(given).length() / 5, 1, 3);
  }

  private static boolean lacksAtMostOneWord(List<String> given, List<String> words) {
    return given.size() > 1 && given.size() >= words.size() - 1 && words.containsAll(given);
  }

  private static List<String> words(String variable) {
    return Stream.of(variable.split("_", -1)).filter(word -> !word.isEmpty()).toList();
  }

  private static String letters(String variable) {
    return variable.replace("_", "");
  }

  /** How many letters are added, missing, wrong, or swapped with their neighbour. */
  private static int typos(String variable, String otherVariable) {
    String a = letters(variable);
    String b = letters(otherVariable);
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
