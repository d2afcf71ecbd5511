package id.kabar.orders.api;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import java.io.IOException;
import java.io.Writer;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ProblemDetail;

/**
 * Answers what Tomcat refuses by itself, such as an address that it cannot decode, or a body that
 * does not come.
 */
final class ProblemReportValve extends ErrorReportValve {

  @Override
  protected void report(Request request, Response response, @Nullable Throwable failure) {
    if (response.getStatus() < 400
        || response.getContentWritten() > 0
        || !response.setErrorReported()) {
      return;
    }
    ProblemDetail problem =
        failure != null && getMostSpecificCause(failure) instanceof SocketTimeoutException
            ? Problem.BODY_TOO_LATE.detail("The request was not processed. Retry it.")
            : Problem.of(response.getStatus(), "The HTTP request is malformed.");
    response.setStatus(problem.getStatus());
    response.setContentType("application/problem+json");
    response.setCharacterEncoding(StandardCharsets.UTF_8);
    try {
      Writer writer = response.getReporter();
      if (writer != null) {
        writer.write(
            String.format(
                Locale.ROOT,
                """
                {"type":"%s","title":"%s","status":%d,"detail":"%s"}\
                """,
                problem.getType(),
                problem.getTitle(),
                problem.getStatus(),
                problem.getDetail()));
        response.finishResponse();
      }
    } catch (IOException clientLeft) {
      container.getLogger().debug("The client disconnected before the response", clientLeft);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Installation {

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> problemReports() {
      return tomcat ->
          tomcat.addContextCustomizers(
              context -> {
                if (context.getParent() instanceof StandardHost host) {
                  host.setErrorReportValveClass(ProblemReportValve.class.getName());
                  host.getPipeline().addValve(new ProblemReportValve());
                }
              });
    }
  }
}
