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
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttachmentFilesTest {

  private final AttachmentFiles files = new AttachmentFiles(Locale.ENGLISH, this::duringPause);

  @TempDir Path folder;

  private Path terms;
  private boolean copying;

  @BeforeEach
  void writeTerms() throws IOException {
    terms = Files.createDirectories(folder.resolve("en/receipt/attachments")).resolve("terms.pdf");
    writeJustNow("first");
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
    writeJustNow("second");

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

  @Test
  void subfolderIsAnErrorUnlessItIsHiddenOrOfTheSystem() throws IOException {
    for (String name : List.of(".git", "__MACOSX", "lost+found", "@eaDir")) {
      Files.createDirectory(terms.resolveSibling(name));
    }
    assertThat(read().name()).isEqualTo("terms.pdf");

    Files.createDirectory(terms.resolveSibling("de"));
    assertThatThrownBy(this::read)
        .hasMessageContainingAll("attachments/de is a folder", "LANGUAGE/KIND/attachments/");
  }

  @Test
  void danglingLinkInPlaceOfTheFolderIsAnError() throws IOException {
    Files.delete(terms);
    Files.delete(terms.getParent());
    Files.createSymbolicLink(terms.getParent(), Path.of("gone"));

    assertThatThrownBy(this::read)
        .hasMessageContainingAll("attachments is not a folder", "LANGUAGE/KIND/attachments/");
  }

  @ParameterizedTest
  @CsvSource({"en/receipt, receipt", "low-stock, low-stock"})
  void unreadableKindHasNeitherTemplatesNorAttachments(String path, String kind)
      throws IOException {
    Path denied = Files.createDirectories(folder.resolve(path));
    TemplateFolder shop = readDenying(denied);

    assertThatThrownBy(() -> files.read(shop).select(kind, null, Locale.ENGLISH))
        .hasMessageStartingWith("Failed to read " + denied);
    assertThat(shop.kindFolders()).extracting(KindFolder::kind).containsExactly(kind);
    assertThatThrownBy(shop::sources).hasMessageStartingWith("Failed to read " + denied);
  }

  @ParameterizedTest
  @CsvSource({"en", "partials", "en/partials"})
  void unreadableFolderThatKindsShareFailsTheWholeRead(String path) throws IOException {
    Path denied = Files.createDirectories(folder.resolve(path));
    assertThatThrownBy(() -> readDenying(denied)).hasMessageEndingWith(denied.toString());
  }

  /** Postdates the file, so that it counts as just written however late it is read. */
  private void writeJustNow(String text) throws IOException {
    Files.writeString(terms, text);
    Files.setLastModifiedTime(terms, FileTime.from(Instant.now().plus(Duration.ofHours(1))));
  }

  /** Permissions have no effect if the tests run as root. */
  private TemplateFolder readDenying(Path denied) {
    return TemplateFolder.read(folder, directory -> !directory.equals(denied));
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
