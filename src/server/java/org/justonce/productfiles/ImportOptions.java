package org.justonce.productfiles;

import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.spreadsheet.Column;
import org.justonce.spreadsheet.TableChoices;

/**
 * The options with which a product file is uploaded.
 *
 * @param table the encoding, sheet and column mapping with which the file is read
 * @param currency the default currency of new products, or null
 * @param allowsSimilarSkus whether a new SKU may look like a mistyped or reformatted SKU
 * @param skipsUnpriced whether new products without a price are left out, such as the parents of
 *     variants
 */
public record ImportOptions(
    TableChoices table, String currency, boolean allowsSimilarSkus, boolean skipsUnpriced) {
  /** The fields that a column can be mapped to, by parameters such as {@code priceColumn}. */
  public static final List<String> FIELDS = ProductColumns.ALL.stream().map(Column::key).toList();

  /**
   * Parses the options from request parameters.
   *
   * @param parameters looks up a parameter; returns null or an empty string if it is absent
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static ImportOptions read(UnaryOperator<String> parameters) {
    Function<String, Optional<String>> parameter =
        name ->
            Optional.ofNullable(parameters.apply(name))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    Predicate<String> isTrue =
        name -> parameter.apply(name).map(text -> QueryParameter.truth(name, text)).orElse(false);
    Map<String, String> headers = new HashMap<>();
    FIELDS.forEach(
        field -> parameter.apply(field + "Column").ifPresent(header -> headers.put(field, header)));
    Map.copyOf(headers)
        .forEach(
            (field, header) -> {
              if (!header.equals(TableChoices.NO_COLUMN)) {
                ProductColumns.alternative(field)
                    .ifPresent(other -> headers.putIfAbsent(other, TableChoices.NO_COLUMN));
              }
            });
    return new ImportOptions(
        new TableChoices(
            parameter.apply("encoding").map(ImportOptions::charset).orElse(null),
            parameter.apply("sheet").orElse(null),
            headers),
        parameter.apply("currency").map(ImportOptions::currency).orElse(null),
        isTrue.test("allowSimilarSkus"),
        isTrue.test("skipUnpriced"));
  }

  private static Charset charset(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "'encoding' must be a name such as windows-1252.");
    }
  }

  private static String currency(String code) {
    String normalizedCode = code.toUpperCase(Locale.ROOT);
    if (!ProductRowParser.isCurrency(normalizedCode)) {
      throw new ProblemException(
          CommonProblem.INVALID_PARAMETER, "'currency' must be a code such as EUR.");
    }
    return normalizedCode;
  }
}
