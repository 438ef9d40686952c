package org.justonce.console.products;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.productfiles.ImportView.Finding;

/** Tests how the console lists the errors of an import. */
class FindingGroupTest {

  @Test
  void anErrorOfManyRowsIsListedOnceWithItsCountAndWithoutAdviceForTheApi() {
    List<Finding> findings = new ArrayList<>();
    for (int row = 2; row < 62; row++) {
      findings.add(new Finding(row, "A", "Map sku to another column (skuColumn=…)."));
    }
    findings.add(new Finding(7, "B", "\"abc\" is no price."));
    findings.add(new Finding(9, "B", "\"x\" is no price."));
    findings.add(new Finding(9, "C", "\"x\" is no price."));
    findings.add(new Finding(0, "", "Choose one (sheet=…)."));
    findings.add(new Finding(0, "", "Choose the encoding (encoding=…)."));

    assertThat(FindingGroup.of(findings))
        .containsExactly(
            new FindingGroup("A", "Map sku to another column.", "60 rows: 2, 3, 4, 5, 6, …"),
            new FindingGroup("B", "\"abc\" is no price.", "2 rows: 7, 9"),
            new FindingGroup("C", "\"x\" is no price.", "9"),
            new FindingGroup("", "Choose one.", "–"),
            new FindingGroup("", "Choose the encoding.", "–"));
  }
}
