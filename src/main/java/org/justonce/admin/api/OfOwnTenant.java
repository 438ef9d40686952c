package org.justonce.admin.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.inquiry.Owned;

/**
 * The {@code id} in the paths of this resource names such a row. {@code ResourceFilter} checks
 * whose it is.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface OfOwnTenant {
  Owned value();
}
