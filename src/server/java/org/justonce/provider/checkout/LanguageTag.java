package org.justonce.provider.checkout;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import jakarta.validation.ReportAsSingleViolation;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.justonce.text.FieldErrorCode;

/** Requires a string to be a language tag, such as {@code de-AT}. Source: RFC 5646. */
@FieldErrorCode("form")
@Pattern(regexp = "[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8})*")
@ReportAsSingleViolation
@Constraint(validatedBy = {})
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface LanguageTag {

  String message() default "must be a language tag such as de-AT";

  Class<?>[] groups() default {};

  Class<? extends Payload>[] payload() default {};
}
