package org.justonce.console.products;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.productfiles.ImportView;

/**
 * The errors or warnings of an import that say the same about one column.
 *
 * @param detail the text of the first one
 * @param rows their count and their first rows; a dash if they concern the whole file
 */
public record FindingGroup(String column, String detail, String rows) {

  private static final int MAX_LISTED_ROWS = 5;

  /** Matches what a text quotes from its own row. */
  private static final Pattern VALUE = Pattern.compile("\"[^\"]*\"|[0-9]+");

  /** Matches the advice to use an API parameter, for which the console has a field. */
  private static final Pattern API_ADVICE =
      Pattern.compile(
          " \\((\\w+Column|skipUnpriced|allowSimilarSkus|currency|sheet|encoding)=[^)]*\\)");

  static List<FindingGroup> of(List<ImportView.Finding> findings) {
    Map<String, List<ImportView.Finding>> groups =
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    finding ->
                        finding.column() + "\n" + VALUE.matcher(finding.detail()).replaceAll(""),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return groups.values().stream().map(FindingGroup::merge).toList();
  }

  private static FindingGroup merge(List<ImportView.Finding> group) {
    ImportView.Finding first = group.get(0);
    String rows =
        group.stream()
            .limit(MAX_LISTED_ROWS)
            .map(finding -> finding.row() == 0 ? "–" : String.valueOf(finding.row()))
            .collect(Collectors.joining(", ", "", group.size() > MAX_LISTED_ROWS ? ", …" : ""));
    return new FindingGroup(
        first.column(),
        API_ADVICE.matcher(first.detail()).replaceAll(""),
        group.size() == 1 ? rows : group.size() + " rows: " + rows);
  }
}
