package org.justonce.dialect;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where PostgreSQL says that an error has happened: the context (field W) of its error message, in
 * the server's own language.
 *
 * <p>The class of the driver is the data source's, not the application's, so its methods are looked
 * up. The text of the exception does not have the context where the driver is told to keep the
 * values of rows out of it.
 *
 * <p>Sources: PostgreSQL documentation, "Error and Notice Message Fields"; pgJDBC, {@code
 * PSQLException} and {@code ServerErrorMessage}.
 */
final class PostgresErrorContext {

  /** {@code (page,line)}, as the server names a row that it has waited for. */
  private static final Pattern PLACE_OF_A_ROW = Pattern.compile("\\(\\d+,\\d+\\)");

  private PostgresErrorContext() {}

  /**
   * Whether an INSERT that has timed out was waiting for a row, and not for a lock on its table or
   * for a table that is slow to grow. Only a wait for a row means that another request holds the
   * key. True also where the driver does not tell.
   */
  static boolean mayNameARow(SQLException timeout) {
    return context(timeout).map(PLACE_OF_A_ROW.asPredicate()::test).orElse(true);
  }

  /** Empty where the driver does not tell; an empty text where the server has given none. */
  private static Optional<String> context(SQLException failure) {
    try {
      Object message = call(failure, "getServerErrorMessage");
      return message == null
          ? Optional.empty()
          : Optional.of(Objects.toString(call(message, "getWhere"), ""));
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
