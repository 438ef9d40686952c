package org.justonce.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class and its nested classes an in-memory H2 {@link TestDatabase} that has only the
 * tables of the idempotency and messaging libraries.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("database")
@Tag("landing")
@ExtendWith(DatabaseParameter.class)
public @interface OnH2 {}
