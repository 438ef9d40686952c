package org.justonce.platform;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.justonce.dialect.OutageSigns;
import org.justonce.dialect.SqlFailures;
import org.justonce.dialect.StoreFailure;
import org.justonce.log.CallContext;
import org.justonce.text.AsciiClass;

/**
 * What a class writes to the server's log. Texts of callers, senders, databases and brokers may be
 * in it: none begins a line, carries control characters or grows without bound, not even as the
 * message of an exception. Bodies, API keys and signatures are never given to it.
 *
 * <p>A line that is written for a request, a message or periodic work begins with what {@link
 * CallContext} knows of that, in brackets: {@code [request=… tenant=… trace=…] text}. No other line
 * begins with a bracket and a field, whatever its text is.
 *
 * <p>An exception that comes from an outage of the database or the broker, or from a lock that was
 * not granted, is written as one line with its cause. Every other exception keeps its stack trace.
 */
public final class Log {

  private static final int MAX_LENGTH = 1_000;

  /** Control and format characters, line and paragraph separators, halves of surrogate pairs. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

  private static final AsciiClass PRINTABLE = new AsciiClass("[ -~]");

  /** A logger that nobody holds is forgotten, and its filter with it. */
  private static final Map<String, Logger> OF_OTHERS = new ConcurrentHashMap<>();

  /** Ids, ports, counts and times, but not SQLStates or message codes such as AMQ214016. */
  private static final Pattern NUMBER = Pattern.compile("(?<!SQLState )\\b[a-f-]*+[0-9][\\w-]*");

  private static final long REPEAT_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The lowest level that is on the server's standard output. */
  private static final Level ON_CONSOLE = consoleLevel();

  private final Logger logger;

  private record Written(long atNanos, Object source) {}

  /** The condensed lines of the last minute. */
  private final Map<String, Written> recentLines = new ConcurrentHashMap<>();

  private volatile boolean hasWarned;

  private Log(Logger logger) {
    this.logger = logger;
  }

  /** The log of the given class. */
  public static Log of(Class<?> source) {
    return new Log(Logger.getLogger(source.getName()));
  }

  /** The text as it may stand in a line: what is unsafe becomes blank, what is too long is cut. */
  public static String line(String text) {
    String cut =
        text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH).concat(" [cut]");
    return PRINTABLE.hasAll(cut) ? cut : UNSAFE.matcher(cut).replaceAll(" ");
  }

  /** Keeps exceptions out of the log of others that have been told of already. */
  public static void leaveOut(String logger, Class<? extends Throwable> told) {
    filter(logger, line -> !told.isInstance(line.getThrown()));
  }

  /** Keeps all that others say out of the log. */
  public static void leaveOut(String logger) {
    filter(logger, line -> false);
  }

  /**
   * Writes a lost connection in the log of others as one line, and lets them repeat a line without
   * a stack trace only once a minute.
   */
  public static void condense(String logger) {
    Log others = new Log(Logger.getLogger(logger));
    filter(
        logger,
        line -> {
          if (line.getLevel().intValue() < Level.INFO.intValue()) {
            return true;
          }
          if (OutageSigns.isLostConnection(line.getThrown())
              || OutageSigns.ofDatabase(line.getThrown())) {
            line.setMessage(line(withCause(line.getMessage(), line.getThrown())));
            line.setThrown(null);
          }
          return line.getThrown() != null || others.isNew(line.getMessage(), line);
        });
  }

  private static synchronized void filter(String logger, Filter filter) {
    Logger others = Logger.getLogger(logger);
    Filter earlier = OF_OTHERS.containsKey(logger) ? others.getFilter() : null;
    others.setFilter(
        earlier == null ? filter : line -> earlier.isLoggable(line) && filter.isLoggable(line));
    OF_OTHERS.put(logger, others);
  }

  /** The end of {@link #leaveOut} and {@link #condense}. */
  public static void leaveNothingOut(String logger) {
    Logger others = OF_OTHERS.remove(logger);
    if (others != null) {
      others.setFilter(null);
    }
  }

  /** For what is a defect, with its stack. */
  public void error(String text, Throwable thrown) {
    writeEach(Level.SEVERE, text, thrown);
  }

  /** For what an operator should know. */
  public void warn(String text) {
    write(Level.WARNING, text, null);
  }

  /**
   * As {@link #warn(String)}, with the stack. If an outage is the cause, texts that differ only in
   * their ids and numbers are written once a minute.
   */
  public void warn(String text, Throwable thrown) {
    if (isOutage(thrown) && !isNew(text, new Object())) {
      trace(text, thrown);
    } else {
      writeEach(Level.WARNING, text, thrown);
    }
  }

  /**
   * For what an operator may want to know. Once this log has warned, its lines also go to standard
   * output, so that whoever has seen a problem begin sees it end.
   */
  public void info(String text) {
    write(hasWarned ? ON_CONSOLE : Level.INFO, text, null);
  }

  /** For whoever traces the class. */
  public void trace(String text, Throwable thrown) {
    write(Level.FINE, text, thrown);
  }

  /** Writes the warning even if an outage has caused a similar one just now. */
  public void warnEach(String text, Throwable thrown) {
    writeEach(Level.WARNING, text, thrown);
  }

  private void writeEach(Level level, String text, Throwable thrown) {
    if (isOutage(thrown)) {
      write(level, withCause(text, thrown), null);
      trace(text, thrown);
    } else {
      write(level, text, thrown);
    }
  }

  public static String withoutNumbers(String text) {
    return NUMBER.matcher(line(text)).replaceAll("");
  }

  public static boolean isOutage(Throwable thrown) {
    // Before a failover, requests wait in vain for the locks of commits that hang.
    return OutageSigns.ofDatabase(thrown)
        || OutageSigns.ofBroker(thrown)
        || SqlFailures.classify(thrown) == StoreFailure.BUSY;
  }

  private static String withCause(String text, Throwable thrown) {
    return text + ". Cause: " + OutageSigns.describe(thrown);
  }

  /** A line stays new for its first source, because Open Liberty asks a filter twice. */
  private boolean isNew(String text, Object source) {
    long now = System.nanoTime();
    recentLines.values().removeIf(line -> now - line.atNanos() >= REPEAT_AFTER_NANOS);
    Written earlier =
        recentLines.putIfAbsent(withoutNumbers(String.valueOf(text)), new Written(now, source));
    return earlier == null || earlier.source().equals(source);
  }

  /** Open Liberty prints its own level AUDIT, but not INFO. Other servers print INFO. */
  private static Level consoleLevel() {
    try {
      return Level.parse("AUDIT");
    } catch (IllegalArgumentException onAnotherServer) {
      return Level.INFO;
    }
  }

  private void write(Level level, String text, Throwable thrown) {
    if (level.intValue() >= Level.WARNING.intValue()) {
      hasWarned = true;
    }
    if (logger.isLoggable(level)) {
      logger.logp(level, logger.getName(), null, withFields(line(text)), Shown.of(thrown));
    }
  }

  private static String withFields(String text) {
    String fields = CallContext.fields();
    return fields.isEmpty() && !text.startsWith("[") ? text : "[" + fields + "] " + text;
  }

  /** An exception with the same stack and causes, whose texts are safe. */
  private static final class Shown extends Throwable {

    private static final long serialVersionUID = 1L;

    private final String asText;

    private Shown(Throwable shown, Throwable cause) {
      super(shown.getMessage() == null ? null : line(shown.getMessage()), cause);
      asText = line(shown.toString());
      setStackTrace(shown.getStackTrace());
    }

    static Throwable of(Throwable thrown) {
      return of(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static Throwable of(Throwable thrown, Set<Throwable> seen) {
      if (thrown == null || !seen.add(thrown)) {
        return null;
      }
      Shown shown = new Shown(thrown, of(thrown.getCause(), seen));
      for (Throwable suppressed : thrown.getSuppressed()) {
        Throwable also = of(suppressed, seen);
        if (also != null) {
          shown.addSuppressed(also);
        }
      }
      return shown;
    }

    @Override
    public String toString() {
      return asText;
    }
  }
}
