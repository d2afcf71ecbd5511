package id.kabar.orders.api;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.ProblemDetail;

/** Is called before a problem is returned, so that a crash in between makes the client retry. */
public interface RejectionListener {

  void rejected(HttpServletRequest request, ProblemDetail problem);
}
