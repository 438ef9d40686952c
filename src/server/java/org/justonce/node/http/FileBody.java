package org.justonce.node.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a resource method whose request body is a file, which may exceed the usual size limit and
 * is never held in memory. The method gets the file from {@link FileUpload#take}. It takes its
 * options as query parameters, and must reject unknown ones.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface FileBody {}
