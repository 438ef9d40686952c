package org.justonce.text;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.platform.FieldError;

/**
 * Gives a custom Bean Validation constraint the {@link FieldError#code} of its violations. The
 * order service reads it when it turns a violation into a field error, and requires it on each of
 * its constraints, including the library's {@link StoredText}.
 */
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface FieldErrorCode {

  /** A slug, for example {@code form}. */
  String value();
}
