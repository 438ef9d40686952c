package org.justonce.demo.web;

import java.math.BigDecimal;
import java.util.Currency;

/** The layout of a page, and the text in it. */
public final class Html {

  private static final String STYLE =
      """
      body { font: 1rem/1.5 system-ui, sans-serif; margin: 0; color: #1c1c1c; background: white; }
      header { padding: .75rem 1rem; color: white; text-align: center; }
      header a { color: white; margin: 0 .5rem; display: inline-block; }
      main { max-width: 40rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
      h2 { font-size: 1.15rem; margin-top: 2rem; }
      table { width: 100%; border-collapse: collapse; margin: 1rem 0; }
      th { overflow-wrap: normal; }
      th, td { text-align: left; vertical-align: baseline; padding: .5rem .5rem .5rem 0; border-bottom: 1px solid #8884; }
      fieldset { border: 1px solid #8886; border-radius: .4rem; margin: 1rem 0; }
      fieldset label { display: block; padding: .15rem 0; }
      p label { display: block; }
      p input { width: 100%; max-width: 20rem; box-sizing: border-box; font: inherit; }
      input[type=number] { width: 5rem; font: inherit; }
      button { font: inherit; padding: .5rem 1.25rem; margin: .25rem .5rem .25rem 0; cursor: pointer;
        color: inherit; background: none; border: 1px solid #888; border-radius: .4rem; }
      .amount { font-size: 2.25rem; font-weight: 600; margin: 0; }
      """;

  private Html() {}

  /**
   * Returns a whole page. Only the title is escaped here.
   *
   * @param color the site's colour in CSS, dark enough for white text
   */
  public static String page(String color, String header, String title, String content) {
    return """
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><title>%1$s</title>
        <meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="data:,">
        <style>%2$s header, button.primary { background: %3$s; color: white; }</style></head>
        <body><header>%4$s</header><main><h1>%1$s</h1>%5$s</main></body></html>"""
        .formatted(escape(title), STYLE, color, header, content);
  }

  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** Formats 1290 and EUR as {@code 12.90 EUR}. */
  public static String money(long amountMinor, String currency) {
    int digits = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    return BigDecimal.valueOf(amountMinor, digits).toPlainString() + " " + currency;
  }
}
