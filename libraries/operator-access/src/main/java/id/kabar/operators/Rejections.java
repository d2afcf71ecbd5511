package id.kabar.operators;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** Sends a rejection through the service's sign-in form, if any, or else as the API does. */
record Rejections(@Nullable SignInForm form) {

  void send(HttpServletRequest request, HttpServletResponse response, Rejection rejection)
      throws IOException {
    if (form != null && form.reject(request, response, rejection)) {
      return;
    }
    if (rejection.status() == HttpStatus.UNAUTHORIZED) {
      response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"operator\"");
    }
    rejection.writeTo(response);
  }
}
