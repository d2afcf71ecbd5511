package id.kabar.operators;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a service with pages adds to HTTP Basic. */
public interface SignInForm {

  /** Returns a value that identifies the submitted name and password; null for other requests. */
  @Nullable String credentials(HttpServletRequest request);

  /** Responds in a form that suits a browser. Returns false if the caller is an API client. */
  boolean reject(HttpServletRequest request, HttpServletResponse response, Rejection rejection)
      throws IOException;
}
