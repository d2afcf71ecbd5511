package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.ExternalProgram;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * A real browser for the tests of a class, which are skipped where this machine has none. Its own
 * log is only to be had the old way.
 */
@SuppressWarnings({"deprecation", "removal"})
final class Browser implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {

  private ChromeDriver driver;

  @Override
  public void beforeAll(ExtensionContext tests) {
    Optional<Path> chromium = onPath("chromium", "chromium-browser", "google-chrome");
    Optional<Path> chromedriver = onPath("chromedriver");
    if (chromium.isEmpty() || chromedriver.isEmpty()) {
      throw ExternalProgram.missing("chromium and chromedriver are not on the PATH");
    }
    var options = new ChromeOptions();
    options.setBinary(chromium.get().toFile());
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--disable-component-update"); // what else would disturb, chromedriver switches off
    var logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
    var service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(chromedriver.get().toFile())
            .usingAnyFreePort()
            .build();
    driver = new ChromeDriver(service, options);
    driver.manage().timeouts().implicitlyWait(Duration.ofSeconds(10));
  }

  private static Optional<Path> onPath(String... names) {
    return Stream.of(names)
        .flatMap(
            name ->
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                    .map(folder -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    size(1100, 900);
  }

  @Override
  public void afterAll(ExtensionContext tests) {
    if (driver != null) {
      driver.quit();
    }
  }

  void open(String url) {
    driver.get(url);
  }

  void size(int width, int height) {
    driver.manage().window().setSize(new Dimension(width, height));
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  WebElement find(String css) {
    return driver.findElement(By.cssSelector(css));
  }

  List<WebElement> all(String css) {
    return driver.findElements(By.cssSelector(css));
  }

  void click(String css) {
    find(css).click();
  }

  String text(String css) {
    return find(css).getText();
  }

  /** Waits until an element holds a text. */
  void shows(String css, String text) {
    RunningService.eventually().untilAsserted(() -> assertThat(text(css)).contains(text));
  }

  boolean fitsTheWidth() {
    return is("document.documentElement.scrollWidth <= innerWidth")
        && is(
            "[...document.querySelectorAll('dialog[open]')]"
                + ".every(it => Math.max(it.offsetWidth, it.scrollWidth) <= innerWidth)");
  }

  /** Presses keys wherever the focus is. */
  void press(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
  }

  /**
   * Goes on with the tabulator until an element has the focus, as a person without a mouse does.
   */
  void tabTo(String css) {
    for (int presses = 0; presses < 200; presses++) {
      if (is("document.activeElement.matches('%s')".formatted(css))) {
        return;
      }
      press(Keys.TAB);
    }
    throw new AssertionError("the tabulator never comes to " + css);
  }

  boolean is(String expression) {
    return Boolean.TRUE.equals(driver.executeScript("return " + expression));
  }

  /** What went wrong in the page, violations of its policy included. */
  List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
        .map(LogEntry::getMessage)
        .toList();
  }
}
