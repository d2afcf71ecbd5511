package id.kabar.systemtests;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.ClassRecording;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dkabar.aot=true}, creates each missing startup cache before the first test class,
 * from a stack that sends an email. JUnit finds this extension in META-INF/services.
 */
public final class StartupTraining implements BeforeAllCallback {

  private static final Path HOME = Path.of("target", "stack-training").toAbsolutePath();

  /** Only one: if it fails, the other classes run without caches. */
  private boolean attempted;

  @Override
  public synchronized void beforeAll(ExtensionContext context) {
    if (attempted || !Boolean.getBoolean("kabar.aot")) {
      return;
    }
    attempted = true;
    if (!Stream.of(
            Service.EMAIL_STUB,
            Service.ORDER_SERVICE,
            Service.OUTBOX_RELAY,
            Service.NOTIFICATION_SERVICE)
        .allMatch(Checkout.find()::hasStartupCache)) {
      ClassRecording.createCaches(record());
    }
  }

  private static List<ClassRecording> record() {
    try (LocalStack stack = LocalStack.onFreePorts(HOME).withOneRelay().recordingClasses()) {
      stack.wipe();
      stack.folder().askForTokens(true);
      stack.start();
      try (Kabar kabar = new Kabar(stack)) {
        kabar.awaitState(kabar.eventOf(kabar.shop().buy()), "SENT");
        kabar.management(Kabar.NOTIFICATION).get("/reconciliation");
        kabar.management(Kabar.RELAY).get("/outbox");
        List<ClassRecording> recordings = stack.recordings();
        stack.stop();
        return recordings;
      }
    }
  }
}
