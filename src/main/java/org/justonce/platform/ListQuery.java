package org.justonce.platform;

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

/**
 * A list that is filtered step by step and read by keyset pages, whose cost does not grow with
 * their distance from the start. In SQL or JPQL, with a question mark for each value.
 *
 * <p>Transaction: the caller's.
 */
public final class ListQuery {

  private static final String DESCENDING = " DESC";

  private static final Pattern MARK = Pattern.compile("\\?");

  private final String select;
  private final StringJoiner where = new StringJoiner(" AND ", " WHERE ", "").setEmptyValue("");
  private final List<Object> values = new ArrayList<>();
  private List<String> order = List.of();

  /** Of all rows; the query ends where its WHERE would begin. */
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
   * stands for the value, or for all elements of a collection, which must have some.
   */
  public ListQuery and(String condition, Object value) {
    Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (given == null) {
      return this;
    }
    Collection<?> each = given instanceof Collection<?> many ? many : List.of(given);
    condition.chars().filter(sign -> sign == '?').forEach(mark -> values.addAll(each));
    return and(condition.replace("?", String.join(", ", Collections.nCopies(each.size(), "?"))));
  }

  /** Adds a condition with one value for each question mark. */
  public ListQuery andAll(String condition, List<?> each) {
    values.addAll(each);
    return and(condition);
  }

  /** Sorts by these columns, each perhaps with {@code DESC}. Together they must be unique. */
  public ListQuery orderBy(String... columns) {
    order = List.of(columns);
    return this;
  }

  /** In a list that is sorted by one column, begins behind this value; null for the first page. */
  public ListQuery after(String key) {
    return after(key, List::of);
  }

  /**
   * Begins behind a row.
   *
   * @param cursor null for the first page
   * @param keys its values in the columns of {@link #orderBy}
   */
  public <C> ListQuery after(C cursor, Function<C, List<?>> keys) {
    if (cursor == null) {
      return this;
    }
    List<?> last = keys.apply(cursor);
    if (last.size() != order.size()) {
      throw new IllegalArgumentException("the cursor does not fit the order " + order);
    }
    if (last.size() == 1) {
      return and(behind(0, ""), last.get(0));
    }
    // a bound of the first column alone, at which an index scan can start
    and(behind(0, "="), last.get(0));
    StringBuilder condition = new StringBuilder("(" + behind(0, "") + " OR ");
    values.add(last.get(0));
    for (int i = 1; i < last.size() - 1; i++) {
      condition.append(behind(i, "")).append(" OR ").append(column(i)).append(" = ? AND (");
      Collections.addAll(values, last.get(i), last.get(i));
    }
    condition.append(behind(last.size() - 1, "")).append(")".repeat(last.size() - 1));
    return andAll(condition.toString(), List.of(last.get(last.size() - 1)));
  }

  private String column(int index) {
    return order.get(index).replace(DESCENDING, "");
  }

  private String behind(int index, String orEqual) {
    return column(index) + (order.get(index).endsWith(DESCENDING) ? " <" : " >") + orEqual + " ?";
  }

  /** A page of a JPQL query. */
  public <T> List<T> entities(EntityManager entityManager, Class<T> type, int limit) {
    AtomicInteger position = new AtomicInteger();
    String jpql = MARK.matcher(text()).replaceAll(mark -> "?" + position.incrementAndGet());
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

  /**
   * A page of an SQL query, through JPA, which first writes what it has pending.
   *
   * @param end of the statement: {@link Database#withoutWaiting}, or empty
   */
  public List<Object[]> columns(
      EntityManager entityManager, Database database, int limit, String end) {
    database.connect();
    Query query = entityManager.createNativeQuery(sql(database, limit) + end);
    Object[] bound = sqlValues();
    for (int i = 0; i < bound.length; i++) {
      query.setParameter(i + 1, bound[i]);
    }
    List<?> rows = query.getResultList();
    return rows.stream().map(Object[].class::cast).toList();
  }

  private String text() {
    return select + where + (order.isEmpty() ? "" : " ORDER BY " + String.join(", ", order));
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
