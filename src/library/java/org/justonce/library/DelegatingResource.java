package org.justonce.library;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says that a resource class only translates. Transactional services make all changes, no managed
 * entity leaves them, and the application maps every exception itself.
 *
 * <p>A key cannot change what such an operation saves. So the operation needs no transaction of its
 * own, and the library does not track its calls. The library cannot check this promise, which is
 * why it is not among the supported types.
 */
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface DelegatingResource {}
