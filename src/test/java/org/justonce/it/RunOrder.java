package org.justonce.it;

import java.util.Comparator;
import java.util.Set;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * First the archive of classes, and beside it the tests in the container, whose server does not
 * wait for it; then what lasts long, so that it does not run alone in the end. The others have no
 * order.
 */
public final class RunOrder implements ClassOrderer {

  private static final String IN_CONTAINER = "org.justonce.incontainer";

  private static final Set<Class<?>> LONG =
      Set.of(
          LostNodesIT.class,
          CrashContract.class,
          OutagesIT.class,
          StandAloneBrokerIT.class,
          RedriveCrashIT.class,
          CampaignIT.class,
          FailOverIT.class,
          WeakenedCampaignIT.class,
          UpgradeIT.class,
          GatewayKillsIT.class,
          ServerJarIT.class);

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparing(RunOrder::turn));
  }

  private static int turn(ClassDescriptor descriptor) {
    Class<?> type = descriptor.getTestClass();
    if (type == FirstServerIT.class) {
      return 0;
    }
    if (type.getPackageName().equals(IN_CONTAINER)) {
      return 1;
    }
    return LONG.stream().anyMatch(one -> one.isAssignableFrom(type)) ? 2 : 3;
  }
}
