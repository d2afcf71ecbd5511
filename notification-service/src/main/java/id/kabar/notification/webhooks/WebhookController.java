package id.kabar.notification.webhooks;

import id.kabar.notification.operator.Problems;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Takes the provider's reports; who answers with an error gets them again. */
@RestController
record WebhookController(Signatures signatures, Reports reports) {

  private static final int LARGEST = 65_536;

  @Operation(hidden = true)
  @PostMapping("/webhooks/email")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void take(HttpServletRequest request) throws IOException {
    byte[] body = request.getInputStream().readNBytes(LARGEST + 1);
    if (body.length > LARGEST) {
      throw Problems.of(HttpStatus.CONTENT_TOO_LARGE, "too-large", "A report has 64 KB at most.");
    }
    String id = header(request, "id");
    if (id == null
        || !signatures.areGood(
            id, header(request, "timestamp"), header(request, "signature"), body)) {
      throw Problems.of(
          HttpStatus.UNAUTHORIZED,
          "bad-signature",
          "No secret of email.webhooks.secrets has signed this within the last five minutes.");
    }
    try {
      Report report = Report.read(body);
      if (report != null) {
        reports.take(id, report);
      }
    } catch (IllegalArgumentException e) {
      throw Problems.badRequest("the report: " + e.getMessage());
    }
  }

  /** Svix, which sends Resend's, has names of its own. */
  private static @Nullable String header(HttpServletRequest request, String name) {
    String standard = request.getHeader("webhook-" + name);
    return standard == null ? request.getHeader("svix-" + name) : standard;
  }
}
