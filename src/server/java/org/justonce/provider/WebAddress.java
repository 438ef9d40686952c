package org.justonce.provider;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import java.util.regex.Pattern;
import org.justonce.text.FieldErrorCode;

/** An absolute http or https URL with a host. */
@FieldErrorCode("form")
@Constraint(validatedBy = WebAddress.Check.class)
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface WebAddress {

  /** For people. */
  String message() default "must be an http or https URL";

  /** Whether http is taken on loopback only, for development. */
  boolean secure() default false;

  /** When it applies. */
  Class<?>[] groups() default {};

  /** Unused. */
  Class<? extends Payload>[] payload() default {};

  /** Parses the address. */
  final class Check implements ConstraintValidator<WebAddress, String> {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    /** What a provider fills in, such as Stripe's {@code {CHECKOUT_SESSION_ID}}. */
    private static final Pattern PLACE_HOLDER = Pattern.compile("\\{\\w+}");

    private boolean isSecure;

    @Override
    public void initialize(WebAddress constraint) {
      isSecure = constraint.secure();
    }

    @Override
    public boolean isValid(String text, ConstraintValidatorContext context) {
      if (text == null) {
        return true;
      }
      try {
        URI uri = new URI(PLACE_HOLDER.matcher(text).replaceAll("x"));
        return uri.getHost() != null
            && ("https".equalsIgnoreCase(uri.getScheme())
                || ("http".equalsIgnoreCase(uri.getScheme())
                    && (!isSecure || LOOPBACK.contains(uri.getHost()))));
      } catch (URISyntaxException e) {
        return false;
      }
    }
  }
}
