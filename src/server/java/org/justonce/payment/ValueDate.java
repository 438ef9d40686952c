package org.justonce.payment;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.justonce.business.BusinessTime;
import org.justonce.node.json.RequestDocument;

/** Reads the "value date": the day on which money moved, in the business time zone. */
public final class ValueDate {

  public static final String FIELD = "valueDate";

  private ValueDate() {}

  /** Returns null if the request has none. The document collects an invalid one. */
  public static LocalDate read(RequestDocument document) {
    String text = document.optionalText(FIELD);
    try {
      LocalDate day = text == null ? null : LocalDate.parse(text);
      if (day != null && (day.isBefore(LocalDate.EPOCH) || day.isAfter(BusinessTime.today()))) {
        document.note(FIELD, "range", "must be a day from 1970 until today");
      }
      return day;
    } catch (DateTimeParseException e) {
      document.note(FIELD, "form", "must be a day such as 2026-12-31");
      return null;
    }
  }
}
