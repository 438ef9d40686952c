package org.justonce.application.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The body of the operation is a file, which may be larger than other bodies and is never in memory
 * as a whole. The operation has it from {@link FileUpload#take}. Its options are in the query, and
 * it rejects those that it does not know.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface FileBody {}
