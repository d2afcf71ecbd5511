package id.kabar.testservers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Reads Surefire and Failsafe reports for .ci/run, and decides which failures may be retried: a
 * server that failed to start, or a wait that timed out, in an integration test.
 *
 * <p>A lost email also looks like a timeout. So in modules that move events or emails, a timeout is
 * retried only if the test has added {@link #HISTORY_INTACT} to it.
 */
public final class TestReports {

  /** Message of a suppressed exception: the history check found no violation after the failure. */
  public static final String HISTORY_INTACT = "The history check found no violation";

  private static final Set<String> MODULES_WITHOUT_EMAILS =
      Set.of("embedded-servers", "test-servers", "service-support", "order-service");
  private static final Pattern FAILED_START =
      Pattern.compile(
          "(?m)^(Caused by: )?[\\w.]+\\.(ServerStartFailed|ContainerLaunchException): ");

  private TestReports() {}

  /** Prints outcome, module, class, test and message, tab-separated, for the given reports. */
  public static void main(String[] reports) throws Exception {
    for (String report : reports) {
      read(Path.of(report)).forEach(System.out::println);
    }
  }

  static List<String> read(Path report)
      throws IOException, ParserConfigurationException, SAXException {
    int depth = report.getNameCount(); // MODULE/target/failsafe-reports/TEST-CLASS.xml
    String module = report.getName(depth - 4).toString();
    boolean integration = report.getName(depth - 2).toString().equals("failsafe-reports");
    List<String> lines = new ArrayList<>();
    try (var xml = Files.newInputStream(report)) {
      NodeList tests =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(xml)
              .getElementsByTagName("testcase");
      for (int i = 0; i < tests.getLength(); i++) {
        lines.add(line((Element) tests.item(i), module, integration));
      }
    }
    return lines;
  }

  private static String line(Element test, String module, boolean integration) {
    String outcome = "PASSED";
    String message = "";
    for (String tag : List.of("skipped", "error", "failure")) {
      if (test.getElementsByTagName(tag).item(0) instanceof Element result) {
        String trace = result.getTextContent().strip();
        message = trace.isEmpty() ? result.getAttribute("message") : trace.split("\n\tat ", 2)[0];
        outcome =
            switch (tag) {
              case "skipped" -> "SKIPPED";
              case "error" -> integration && mayRetry(module, trace) ? "RETRY" : "FAILED";
              default -> "FAILED";
            };
      }
    }
    return String.join(
        "\t",
        outcome,
        module,
        test.getAttribute("classname"),
        oneLine(test.getAttribute("name")),
        oneLine(message));
  }

  private static boolean mayRetry(String module, String trace) {
    if (trace.startsWith("org.awaitility.core.ConditionTimeoutException")) {
      return MODULES_WITHOUT_EMAILS.contains(module) || trace.contains(HISTORY_INTACT);
    }
    // In FirstStartIT, a failed start is the race that the test looks for.
    return FAILED_START.matcher(trace).find() && !trace.contains("FirstStartIT");
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }
}
