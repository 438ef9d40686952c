package org.justonce.admin.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.accounting.ownership.TenantTable;

/**
 * Declares which kind of row the {@code id} path parameter of a resource refers to, so that {@code
 * ResourceFilter} can check that the row belongs to the caller's tenant.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface TenantChecked {
  TenantTable value();
}
