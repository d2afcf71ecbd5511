package id.kabar.systemtests;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;

/** Keeps the classes of {@link RunningKabar} together, because an unused stack still polls. */
final class SharedStackLast implements ClassOrderer {

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing(SharedStackLast::sharesAStack)
                .thenComparing(ClassDescriptor::getDisplayName));
  }

  private static boolean sharesAStack(ClassDescriptor test) {
    return test.findRepeatableAnnotations(ExtendWith.class).stream()
        .anyMatch(it -> List.of(it.value()).contains(RunningKabar.class));
  }
}
