package org.justonce.library;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.Remote;
import jakarta.ejb.Stateless;
import org.example.notes.Counter;
import org.example.notes.CounterBean;
import org.junit.jupiter.api.Test;

/** Tests the detection of EJBs that CDI does not know, and which the library cannot intercept. */
class UninterceptedBeansTest {

  @Remote
  interface RemoteView {}

  private final UninterceptedBeans beans = new UninterceptedBeans();

  @Test
  void aReferenceToABeanThatCdiDoesNotKnowIsFound() {
    beans.recordEjbReference(Counter.class);

    beans.checkReferences();

    assertThat(beans.hasUninterceptedEjb()).isTrue();
  }

  @Test
  void referencesToKnownOrRemoteBeansAreIgnored() {
    beans.recordEjbReference(Counter.class);
    beans.recordEjbReference(RemoteView.class);
    beans.recordSessionBean(CounterBean.class, true);

    beans.checkReferences();

    assertThat(beans.hasUninterceptedEjb()).isFalse();
  }

  @Stateless
  static class LookedUpBean {
    boolean isDetectedBy(UninterceptedBeans beans) {
      return beans.reportIfInsideNonCdiBean();
    }
  }

  @Stateless
  static class BeanProxy extends LookedUpBean {
    @Override
    boolean isDetectedBy(UninterceptedBeans beans) {
      return beans.reportIfInsideNonCdiBean();
    }
  }

  @Test
  void aBeanFromAJndiLookupIsDetectedWhileItRunsUnlessCdiKnowsIt() {
    assertThat(beans.reportIfInsideNonCdiBean()).isFalse();
    assertThat(new LookedUpBean().isDetectedBy(beans)).isTrue();

    beans.recordSessionBean(LookedUpBean.class, true);

    assertThat(new LookedUpBean().isDetectedBy(beans)).isFalse();
    assertThat(new BeanProxy().isDetectedBy(beans)).isFalse();
  }
}
