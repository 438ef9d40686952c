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
 * An Arquillian observer that makes all test classes share one deployment. They all use {@link
 * TestedArchive}, and deploying it takes much longer than their tests.
 */
public class OneDeployment {

  @Inject @ClassScoped private InstanceProducer<DeploymentScenario> classScenario;

  private DeploymentScenario sharedScenario;
  private boolean isDeployed;

  /** Builds the archive for the first test class, and reuses it for the others. */
  public void generate(@Observes EventContext<GenerateDeployment> generation) {
    if (sharedScenario == null) {
      generation.proceed();
      sharedScenario = classScenario.get();
    } else {
      classScenario.set(sharedScenario);
    }
  }

  /** Deploys the archive unless an earlier deployment has succeeded. */
  public void deploy(@Observes EventContext<DeployManagedDeployments> deployment) {
    if (!isDeployed) {
      deployment.proceed();
      isDeployed = true;
    }
  }

  /** Suppresses the undeployment, so that the application runs until the server stops. */
  public void skipUndeployment(@Observes EventContext<UnDeployManagedDeployments> undeployment) {}
}
