package id.kabar.notification.content.templates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.provider.Attachment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttachmentFilesTest {

  private final AttachmentFiles files = new AttachmentFiles(Locale.ENGLISH, this::duringPause);

  @TempDir Path folder;

  private Path terms;
  private boolean copying;

  @BeforeEach
  void writeTerms() throws IOException {
    terms = Files.createDirectories(folder.resolve("en/receipt/attachments")).resolve("terms.pdf");
    Files.writeString(terms, "first");
  }

  @Test
  void loadsAnUnchangedFileOnce() {
    assertThat(read().content()).isSameAs(read().content());
  }

  @Test
  void newFileIsNotUsedWhileItGrows() {
    copying = true;
    assertThatThrownBy(this::read).hasMessage(terms + " is still being written");

    copying = false;
    assertThat(read().content()).asString(UTF_8).isEqualTo("first+");
  }

  @Test
  void replacedFileKeepsItsContentWhileItGrows() throws IOException {
    read();
    Files.writeString(terms, "second");

    copying = true;
    assertThat(read().content()).asString(UTF_8).isEqualTo("first");
    copying = false;
    assertThat(read().content()).asString(UTF_8).isEqualTo("second+");
  }

  @Test
  void rejectsAnEmptyFile() throws IOException {
    Files.writeString(terms, "");
    assertThatThrownBy(this::read).hasMessageContaining("terms.pdf is empty");
  }

  @Test
  void nameKeepsItsScriptAndLosesLineBreaks() throws IOException {
    Files.move(
        terms, Path.of(URI.create(terms.getParent().toUri() + "%E8%A6%8F%20e%CC%81%0A.pdf")));
    assertThat(read().name()).isEqualTo("規 é_.pdf");
  }

  private Attachment read() {
    return files
        .read(TemplateFolder.read(folder))
        .select("receipt", null, Locale.ENGLISH)
        .getFirst();
  }

  private void duringPause(Duration time) {
    try {
      if (copying) {
        Files.writeString(terms, "+", APPEND);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
