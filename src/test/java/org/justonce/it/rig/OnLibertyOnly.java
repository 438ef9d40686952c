package org.justonce.it.rig;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Left out by {@code -Pwildfly} and {@code -Ppayara}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("liberty")
public @interface OnLibertyOnly {
  /** What it needs that the others lack. */
  String value();
}
