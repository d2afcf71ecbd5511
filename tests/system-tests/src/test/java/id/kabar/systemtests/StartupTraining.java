package id.kabar.systemtests;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.StartupCache;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dkabar.aot=true}, creates each missing {@link StartupCache} before the first test
 * class, from a stack that sends an email. JUnit finds this extension in META-INF/services.
 */
public final class StartupTraining implements BeforeAllCallback {

  private static final Path HOME = Path.of("target", "stack-training").toAbsolutePath();

  /** Only one: if it fails, the other classes run without caches. */
  private boolean attempted;

  @Override
  public synchronized void beforeAll(ExtensionContext context) throws IOException {
    if (attempted || !Boolean.getBoolean("kabar.aot")) {
      return;
    }
    attempted = true;
    List<Service> untrained =
        Stream.of(
                Service.EMAIL_STUB,
                Service.ORDER_SERVICE,
                Service.OUTBOX_RELAY,
                Service.NOTIFICATION_SERVICE)
            .filter(service -> !Checkout.find().startupCache(service).exists())
            .toList();
    if (!untrained.isEmpty()) {
      record(untrained);
      createCaches(untrained);
    }
  }

  /** Each service writes its recording when it stops. */
  private static void record(List<Service> services) {
    try (LocalStack stack = LocalStack.onFreePorts(HOME).withOneRelay()) {
      stack.wipe();
      stack.folder().askForTokens(true);
      services.forEach(
          service -> stack.with(service, "JDK_JAVA_OPTIONS", options("record", service)));
      stack.start();
      try (Kabar kabar = new Kabar(stack)) {
        kabar.awaitState(kabar.eventOf(kabar.shop().buy()), "SENT");
        kabar.management(Kabar.NOTIFICATION).get("/reconciliation");
        kabar.management(Kabar.RELAY).get("/outbox");
        ServerProcess.stopAll(
            services.stream().map(service -> stack.instance(service.label())).toList());
      }
    }
  }

  private static void createCaches(List<Service> services) throws IOException {
    services.stream()
        .map(
            service ->
                CompletableFuture.runAsync(() -> assemble(service), Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
    for (Service service : services) {
      Files.move(
          assembled(service),
          Checkout.find().startupCache(service).file(),
          StandardCopyOption.REPLACE_EXISTING);
      Files.delete(recording(service));
    }
  }

  private static void assemble(Service service) {
    List<String> command = new ArrayList<>();
    command.add("env");
    command.add(
        "JDK_JAVA_OPTIONS=%s \"-XX:AOTCache=%s\""
            .formatted(options("create", service), assembled(service)));
    command.addAll(Checkout.find().command(service, Locale.US));
    Programs.output(HOME, command);
  }

  private static String options(String mode, Service service) {
    return "%s -XX:AOTMode=%s \"-XX:AOTConfiguration=%s\""
        .formatted(String.join(" ", StartupCache.OPTIONS), mode, recording(service));
  }

  private static Path recording(Service service) {
    return HOME.resolve(service + ".aotconf");
  }

  private static Path assembled(Service service) {
    return HOME.resolve(service + ".aot");
  }
}
