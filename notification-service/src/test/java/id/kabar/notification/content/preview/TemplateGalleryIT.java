package id.kabar.notification.content.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import id.kabar.notification.RunningService;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;
import org.springframework.util.FileSystemUtils;

@Tag("slow")
class TemplateGalleryIT extends RunningService {

  @RegisterExtension static final Browser browser = new Browser();

  private static final Path WELCOME = TEMPLATES.resolve("en/welcome");

  @AfterEach
  void removeTheFolderKind() throws IOException {
    FileSystemUtils.deleteRecursively(WELCOME);
    FileSystemUtils.deleteRecursively(TEMPLATES.resolve("brands"));
    get("/email/kinds"); // reloads
    assertThat(browser.errors()).allMatch(error -> error.contains("status of 400"));
  }

  @Test
  void operatorPreviewsAKindAndSendsIt() throws IOException {
    browser.size(1100, 1300);
    open("#/?language=en", "operator");
    browser.click("#kind-refund");
    browser.shows("#envelope", "efund");
    awaitFrame("frame.innerWidth >= 720 && frame.document.body.innerText.includes('Sari')");
    browser.assertAccessible("templates");

    browser.click("#language [value=id]");
    browser.click("#email summary");
    browser.shows("#text", "Halo Sari");
    browser.click("#width [value=phone]");
    awaitFrame("frame.innerWidth === 375 && frame.document.body.innerText.includes('Halo')");
    assertThat(browser.url()).endsWith("/templates/#/refund?language=id&width=phone");

    PROVIDER.answers(422);
    browser.find("#test-to").sendKeys("me@example.com", Keys.ENTER);
    browser.shows("#test-result", "The test failed: HTTP 422");
    PROVIDER.accepts();
    browser.click("#test-send");
    browser.shows("#test-result", "accepted the refund email for me@example.com");
    browser.assertAccessible("templates-test");
  }

  @Test
  void supportOpensASharedPreviewOnAPhoneButCannotSendIt() throws IOException {
    browser.size(360, 1300);

    open("#/shipment?language=id", "agent");

    awaitFrame("frame.document.body.innerText.includes('Halo')");
    assertThat(browser.text("#kind")).isEqualTo("shipment");
    assertThat(browser.isVisible("#test")).isFalse();
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("templates-phone");
  }

  @Test
  void folderKindShowsWhatIsWrongUntilItsFilesAreFixed() throws IOException {
    Files.createDirectories(WELCOME);
    Files.writeString(WELCOME.resolve("subject.txt"), "Welcome, {{data.name}}");
    Files.writeString(WELCOME.resolve("body.txt"), "Hello {{#data.name}}");
    open("#/welcome?language=en", "agent");
    browser.shows("#problems", "Template error");
    assertThat(browser.text("#problems")).doesNotContain("body.txt");
    open("#/welcome?language=en", "operator");
    browser.shows("#problems", "body.txt");
    browser.shows("#kind-welcome", "Template error");
    browser.assertAccessible("templates-error");

    Files.writeString(WELCOME.resolve("body.txt"), "Hello {{data.name}}");
    browser.shows("#problems", "example.json");

    Files.writeString(WELCOME.resolve("example.json"), "{\"name\": \"<b>Sari</b>\"}");
    browser.open(browser.url());
    browser.shows("#envelope", "Welcome, <b>Sari</b>");
    assertThat(browser.text("#problems")).isEmpty();
  }

  @Test
  void arabicEmailAndItsSubjectRunFromRightToLeft() throws IOException {
    Files.createDirectories(WELCOME);
    Files.writeString(WELCOME.resolve("subject.txt"), "مرحبا Sari!");
    Files.writeString(WELCOME.resolve("body.txt"), "مرحبا Sari");
    Files.writeString(
        WELCOME.resolve("body.html"),
        "<!doctype html><html lang=\"ar\" dir=\"rtl\"><body>مرحبا Sari</body></html>");
    open("#/welcome?language=en", "agent");
    browser.shows("#envelope", "مرحبا");
    awaitFrame("frame.document.body.innerText.includes('Sari')");

    assertSoftly(
        softly -> {
          softly.assertThat(browser.is("frames[0].document.dir === 'rtl'")).as("dir").isTrue();
          softly
              .assertThat(browser.is("frames[0].document.documentElement.lang === 'ar'"))
              .as("lang")
              .isTrue();
          softly.assertThat(browser.isVisible("#envelope :dir(rtl)")).as("subject").isTrue();
        });
    assertThat(browser.text("#language :checked")).isEqualTo("English");
  }

  @Test
  void showsTheSelectedBrand() throws IOException {
    GivenContent.write(TEMPLATES.resolve("brands/tee/brand.properties"), "from=post@tee.example");
    open("#/refund?language=en", "agent");
    browser.shows("#envelope", "no-reply@kabar.id");

    browser.click("#brand [value=tee]");

    browser.shows("#envelope", "post@tee.example");
    assertThat(browser.url()).endsWith("&brand=tee");
  }

  private void open(String fragment, String user) {
    browser.open("http://localhost:" + port + "/templates/" + fragment, user, "secret");
  }

  private static void awaitFrame(String condition) {
    eventually()
        .until(
            () -> browser.is("(frame => !!frame?.document.body && " + condition + ")(frames[0])"));
  }
}
