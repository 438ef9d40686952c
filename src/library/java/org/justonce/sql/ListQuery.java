package org.justonce.sql;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import jakarta.persistence.TypedQuery;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;

/**
 * Builds the SQL or JPQL query for a filtered list with keyset pagination, in which late pages cost
 * no more than the first. Conditions have a question mark for each value.
 *
 * <p>Transaction: the caller's.
 */
public final class ListQuery {

  private static final String DESCENDING = " DESC";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\?");

  private final String select;
  private final StringJoiner where = new StringJoiner(" AND ", " WHERE ", "").setEmptyValue("");
  private final List<Object> values = new ArrayList<>();
  private List<String> sortColumns = List.of();

  /** Starts a query from its SELECT and FROM clauses, without a WHERE clause. */
  public ListQuery(String select) {
    this.select = select;
  }

  /** Adds a condition without values, unless it is null. */
  public ListQuery and(String condition) {
    if (condition != null) {
      where.add(condition);
    }
    return this;
  }

  /**
   * Adds a condition, unless its value is null or an empty {@code Optional}. Each question mark
   * stands for the value, or for all elements of a collection, which must not be empty.
   */
  public ListQuery and(String condition, Object value) {
    Object unwrapped = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (unwrapped == null) {
      return this;
    }
    Collection<?> parameters = unwrapped instanceof Collection<?> many ? many : List.of(unwrapped);
    condition.chars().filter(c -> c == '?').forEach(mark -> values.addAll(parameters));
    return and(
        condition.replace("?", String.join(", ", Collections.nCopies(parameters.size(), "?"))));
  }

  /** Adds a condition with one value for each question mark. */
  public ListQuery andAll(String condition, List<?> parameters) {
    values.addAll(parameters);
    return and(condition);
  }

  /** Sorts by these columns, each perhaps with {@code DESC}. Together they must be unique. */
  public ListQuery orderBy(String... columns) {
    sortColumns = List.of(columns);
    return this;
  }

  /** Starts after this key in a list that is sorted by one column; null gives the first page. */
  public ListQuery after(String key) {
    return after(key, List::of);
  }

  /**
   * Starts the page after the cursor's row.
   *
   * @param cursor null for the first page
   * @param keys gives the cursor's values for the columns of {@link #orderBy}
   */
  public <C> ListQuery after(C cursor, Function<C, List<?>> keys) {
    if (cursor == null) {
      return this;
    }
    List<?> lastKeys = keys.apply(cursor);
    if (lastKeys.size() != sortColumns.size()) {
      throw new IllegalArgumentException("the cursor does not fit the order " + sortColumns);
    }
    if (lastKeys.size() == 1) {
      return and(afterCondition(0, ""), lastKeys.get(0));
    }
    // A separate bound on the first column lets an index scan start there.
    and(afterCondition(0, "="), lastKeys.get(0));
    StringBuilder condition = new StringBuilder("(" + afterCondition(0, "") + " OR ");
    values.add(lastKeys.get(0));
    for (int i = 1; i < lastKeys.size() - 1; i++) {
      condition.append(afterCondition(i, "")).append(" OR ").append(column(i)).append(" = ? AND (");
      Collections.addAll(values, lastKeys.get(i), lastKeys.get(i));
    }
    condition
        .append(afterCondition(lastKeys.size() - 1, ""))
        .append(")".repeat(lastKeys.size() - 1));
    return andAll(condition.toString(), List.of(lastKeys.get(lastKeys.size() - 1)));
  }

  private String column(int index) {
    return sortColumns.get(index).replace(DESCENDING, "");
  }

  private String afterCondition(int index, String orEqual) {
    return column(index)
        + (sortColumns.get(index).endsWith(DESCENDING) ? " <" : " >")
        + orEqual
        + " ?";
  }

  /** A page of a JPQL query. */
  public <T> List<T> entities(EntityManager entityManager, Class<T> type, int limit) {
    AtomicInteger position = new AtomicInteger();
    String jpql = PLACEHOLDER.matcher(text()).replaceAll(mark -> "?" + position.incrementAndGet());
    TypedQuery<T> query = entityManager.createQuery(jpql, type);
    for (int i = 0; i < values.size(); i++) {
      query.setParameter(i + 1, values.get(i));
    }
    return query.setMaxResults(limit).getResultList();
  }

  /** A page of an SQL query, read without waiting for locks. */
  public <T> List<T> rows(Database database, SqlQuery.RowReader<T> reader, int limit) {
    return database.read(
        new SqlQuery<>(sql(database, limit) + database.withoutWaiting(), reader), sqlValues());
  }

  /** Returns the first row that {@link #rows} finds. The reader must not return null. */
  public <T> Optional<T> firstRow(Database database, SqlQuery.RowReader<T> reader) {
    return rows(database, reader, 1).stream().findFirst();
  }

  /**
   * Reads a page of an SQL query through JPA, which first flushes its pending changes.
   *
   * @param suffix appended to the statement: {@link Database#withoutWaiting}, or empty
   */
  public List<Object[]> columns(
      EntityManager entityManager, Database database, int limit, String suffix) {
    database.connect();
    return results(entityManager.createNativeQuery(sql(database, limit) + suffix), Object[].class);
  }

  /** Reads a page of an SQL query that selects all columns of an entity. */
  public <T> List<T> nativeEntities(
      EntityManager entityManager, Database database, Class<T> type, int limit) {
    database.connect();
    return results(entityManager.createNativeQuery(sql(database, limit), type), type);
  }

  /** Reads a page of an SQL query without uncommitted rows. On Derby this waits for locks. */
  public <T> List<T> committedRows(Database database, SqlQuery.RowReader<T> reader, int limit) {
    return database.read(new SqlQuery<>(sql(database, limit), reader), sqlValues());
  }

  private <T> List<T> results(Query query, Class<T> type) {
    Object[] bound = sqlValues();
    for (int i = 0; i < bound.length; i++) {
      query.setParameter(i + 1, bound[i]);
    }
    List<?> rows = query.getResultList();
    return rows.stream().map(type::cast).toList();
  }

  private String text() {
    return select
        + where
        + (sortColumns.isEmpty() ? "" : " ORDER BY " + String.join(", ", sortColumns));
  }

  private String sql(Database database, int limit) {
    return database.exact(text()) + database.firstRows(limit);
  }

  private Object[] sqlValues() {
    return values.stream()
        .map(value -> value instanceof Enum<?> constant ? constant.name() : value)
        .map(value -> value instanceof Instant time ? Timestamp.from(time) : value)
        .toArray();
  }
}
