package org.justonce.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the tests of a class on Derby and then on PostgreSQL, each time with a new {@link
 * TestDatabase}. A subclass runs on a single database if it or its enclosing class has an
 * annotation such as {@link OnH2}.
 *
 * <p>The first tier runs the class on PostgreSQL, and the landing tier on Derby.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("database")
@Tag("each-database")
@ClassTemplate
@ExtendWith({EachDatabaseExtension.class, DatabaseParameter.class})
public @interface OnEachDatabase {

  /** Like {@code @BeforeAll} in a {@code PER_CLASS} test, but runs once for each database. */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @interface BeforeDatabase {}

  /** Like {@code @AfterAll} in a {@code PER_CLASS} test, but runs once for each database. */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @interface AfterDatabase {}
}
