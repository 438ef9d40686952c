package org.justonce.incontainer;

import org.jboss.arquillian.container.spi.client.deployment.DeploymentScenario;
import org.jboss.arquillian.container.spi.event.DeployManagedDeployments;
import org.jboss.arquillian.container.spi.event.UnDeployManagedDeployments;
import org.jboss.arquillian.container.test.impl.client.deployment.event.GenerateDeployment;
import org.jboss.arquillian.core.api.InstanceProducer;
import org.jboss.arquillian.core.api.annotation.Inject;
import org.jboss.arquillian.core.api.annotation.Observes;
import org.jboss.arquillian.core.spi.EventContext;
import org.jboss.arquillian.test.spi.annotation.ClassScoped;

/**
 * Lets all test classes use the deployment of the first: {@link TestedArchive} is the same for
 * them, and deploying it lasts many times as long as their tests.
 */
public class OneDeployment {

  @Inject @ClassScoped private InstanceProducer<DeploymentScenario> ofTheClass;

  private DeploymentScenario first;
  private boolean isDeployed;

  /** Only the first class has its archive made. */
  public void generate(@Observes EventContext<GenerateDeployment> generation) {
    if (first == null) {
      generation.proceed();
      first = ofTheClass.get();
    } else {
      ofTheClass.set(first);
    }
  }

  /** Until it has succeeded once. */
  public void deploy(@Observes EventContext<DeployManagedDeployments> deployment) {
    if (!isDeployed) {
      deployment.proceed();
      isDeployed = true;
    }
  }

  /** Does not let it proceed: the application ends with its server. */
  public void keep(@Observes EventContext<UnDeployManagedDeployments> undeployment) {}
}
