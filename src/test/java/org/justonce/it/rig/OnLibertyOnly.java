package org.justonce.it.rig;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a test that {@code -Pwildfly} and {@code -Ppayara} skip. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("liberty")
public @interface OnLibertyOnly {
  /** The reason why the test runs only on Open Liberty, such as a feature that it needs. */
  String value();
}
