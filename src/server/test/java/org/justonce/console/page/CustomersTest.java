package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which metadata names an order's customer. */
class CustomersTest {

  private static final Map<String, String> METADATA =
      Map.of("email", "ann@example.org", "name", "Ann Lee", "company", " ", "note", "By the door");

  @Test
  void aNameComesBeforeAnAddressAndBlankOrOtherValuesAreLeftOut() {
    assertThat(Customers.of(METADATA, List.of("email", "name", "company")))
        .containsExactly("Ann Lee", "ann@example.org");
  }

  @Test
  void aNameThatIsNotSearchableIsNoCustomer() {
    assertThat(Customers.of(METADATA, List.of("email"))).containsExactly("ann@example.org");
    assertThat(Customers.of(Map.of("customer", "C-7"), List.of())).containsExactly("C-7");
  }
}
