package org.justonce.node;

import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.justonce.setting.Setting;

/** Injects the value of a setting, or its default. A value that is not allowed stops the start. */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface Configured {
  @Nonbinding
  Setting value();
}
