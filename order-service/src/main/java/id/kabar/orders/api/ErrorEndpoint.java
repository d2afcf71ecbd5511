package id.kabar.orders.api;

import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Returns a problem response for failures outside Spring MVC. */
@Hidden
@RestController
class ErrorEndpoint implements ErrorController {

  @RequestMapping("/error")
  ResponseEntity<ProblemDetail> respond(HttpServletRequest request) {
    Object code = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
    int status = code instanceof Integer known ? known : 404;
    // The firewall rejects nothing but paths, and a broken body comes with an exception.
    String detail =
        status == 400 && request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) == null
            ? "The path has a segment . or .., or an escaped character that no route has. Check the base URL."
            : "The request could not be handled.";
    return ResponseEntity.status(status).body(Problem.of(status, detail));
  }
}
