package id.kabar.notification.web;

import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the form at its own URL, for use after sign-out and to change the account. */
@Hidden
@RestController
class SignInController {

  @GetMapping(SignIn.PATH)
  void form(HttpServletRequest request, HttpServletResponse response) throws IOException {
    HtmlPages.signInForm(request, response, false);
  }
}
