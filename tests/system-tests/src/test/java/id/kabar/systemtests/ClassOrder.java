package id.kabar.systemtests;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Keeps the classes of {@link RunningKabar} together, because an unused stack still polls, and
 * among them those that connect a shop or count calls, which saves restarts. One of JUnit's threads
 * takes classes from the end of the list, and the other from its beginning.
 */
final class ClassOrder implements ClassOrderer {

  /** They start early, so that none runs alone at the end. The last one starts first. */
  private static final List<Class<?>> LONG =
      List.of(
          NotificationCrashIT.class,
          BackupRunbookIT.class,
          ChaosIT.class,
          WholeEmailsIT.class,
          ReadmeIT.class,
          RequestedEmailsIT.class,
          UpgradeIT.class,
          DataLossIT.class,
          RollingUpgradeIT.class);

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing(ClassOrder::sharesAStack)
                // It is the last to use their stack.
                .thenComparing(test -> test.getTestClass() == DataLossScriptsIT.class)
                .thenComparing(test -> test.isAnnotated(ConnectsAShop.class))
                .thenComparing(test -> test.isAnnotated(CountsCalls.class))
                .thenComparingInt(test -> -LONG.indexOf(test.getTestClass()))
                .thenComparing(ClassDescriptor::getDisplayName));
  }

  private static boolean sharesAStack(ClassDescriptor test) {
    return test.findRepeatableAnnotations(ExtendWith.class).stream()
        .anyMatch(it -> List.of(it.value()).contains(RunningKabar.class));
  }
}
