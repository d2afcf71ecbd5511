package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckoutTest {

  @TempDir Path root;

  @Test
  void rebuiltLibraryIsUsedByTheNextStartOnly() throws IOException {
    Path library = Files.createDirectories(root.resolve("email-stub/target/lib")).resolve("a.jar");
    Files.writeString(root.resolve("email-stub/target/email-stub.jar"), "service");
    Files.writeString(library, "first build");
    Path running = jarToStart();
    assertThat(jarToStart()).isEqualTo(running);

    Files.writeString(library, "second build");
    Files.setLastModifiedTime(library, FileTime.from(Instant.now().plusSeconds(60)));

    assertThat(jarToStart().resolveSibling("lib/a.jar")).hasContent("second build");
    assertThat(running.resolveSibling("lib/a.jar")).hasContent("first build");
  }

  @Test
  void rewrittenJarIsCopiedOnlyIfItHasChanged() throws IOException {
    Files.createDirectories(root.resolve("email-stub/target/lib"));
    Path jar = Files.writeString(root.resolve("email-stub/target/email-stub.jar"), "first build");
    Path running = jarToStart();

    Files.setLastModifiedTime(jar, FileTime.from(Instant.now().plusSeconds(60)));
    assertThat(jarToStart()).isEqualTo(running);

    Files.writeString(jar, "second build");
    assertThat(jarToStart()).hasContent("second build");
    assertThat(running).hasContent("first build");
  }

  private Path jarToStart() {
    return Path.of(new Checkout(root).command(Service.EMAIL_STUB, Locale.US).getLast());
  }
}
