package org.justonce.library;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Remote;
import jakarta.ejb.Stateless;
import org.example.notes.Counter;
import org.example.notes.CounterBean;
import org.junit.jupiter.api.Test;

class UnseenBeansTest {

  @Remote
  interface Elsewhere {}

  private final UnseenBeans beans = new UnseenBeans();

  @Test
  void aReferenceToABeanThatCdiDoesNotKnowIsFound() {
    beans.noteReference(Counter.class);

    beans.checkReferences();

    assertThat(beans.exist()).isTrue();
  }

  @Test
  void oneToAKnownBeanOrARemoteOneIsNot() {
    beans.noteReference(Counter.class);
    beans.noteReference(Elsewhere.class);
    beans.noteSessionBean(CounterBean.class, true);

    beans.checkReferences();

    assertThat(beans.exist()).isFalse();
  }

  @Stateless
  static class LookedUp {
    boolean asks(UnseenBeans beans) {
      return beans.isInOne();
    }
  }

  @Stateless
  static class View extends LookedUp {
    @Override
    boolean asks(UnseenBeans beans) {
      return beans.isInOne();
    }
  }

  @Test
  void aBeanThatWasLookedUpIsFoundWhileItRuns() {
    assertThat(beans.isInOne()).isFalse();
    assertThat(new LookedUp().asks(beans)).isTrue();

    beans.noteSessionBean(LookedUp.class, true);

    assertThat(new LookedUp().asks(beans)).isFalse();
    assertThat(new View().asks(beans)).isFalse();
  }
}
