package id.kabar.operators;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class LoginThrottleTest {

  private static final FilterChain RIGHT = (request, response) -> {};
  private static final FilterChain WRONG =
      (request, response) -> ((HttpServletResponse) response).setStatus(401);

  @Test
  void delaysTheNextLoginOfAnAddressAfterAFailure() throws Exception {
    Duration pause = Duration.ofMillis(300);
    LoginThrottle filter = new LoginThrottle(pause, null);
    MockHttpServletRequest failed = request("10.0.0.1");
    MockHttpServletResponse response = new MockHttpServletResponse();

    long start = System.nanoTime(); // the pause begins with the failed login
    filter.doFilter(failed, response, WRONG);
    filter.doFilter(request("10.0.0.1"), new MockHttpServletResponse(), RIGHT);

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(pause);
  }

  @Test
  void rejectsALoginThatWouldWaitTooLong() throws Exception {
    LoginThrottle filter = new LoginThrottle(Duration.ofMinutes(1), null);
    filter.doFilter(request("10.0.0.1"), new MockHttpServletResponse(), WRONG);

    MockHttpServletResponse response = new MockHttpServletResponse();
    filter.doFilter(request("10.0.0.1"), response, RIGHT);
    MockHttpServletResponse ofAnother = new MockHttpServletResponse();
    filter.doFilter(request("10.0.0.2"), ofAnother, RIGHT);

    assertThat(response.getStatus()).isEqualTo(429);
    assertThat(response.getHeader("Retry-After")).isEqualTo("10");
    assertThat(response.getContentAsString()).contains("too-many-log-ins");
    assertThat(ofAnother.getStatus()).isEqualTo(200);
  }

  @Test
  void doesNotDelayCredentialsThatWereAcceptedBefore() throws Exception {
    LoginThrottle filter = new LoginThrottle(Duration.ofMinutes(1), null);
    filter.doFilter(request("10.0.0.1", "right"), new MockHttpServletResponse(), RIGHT);
    filter.doFilter(request("10.0.0.1"), new MockHttpServletResponse(), WRONG);

    MockHttpServletResponse response = new MockHttpServletResponse();
    filter.doFilter(request("10.0.0.1", "right"), response, RIGHT);

    assertThat(response.getStatus()).isEqualTo(200);
  }

  /** Spring Security skips one character after the scheme, whatever it is. */
  @Test
  void throttlesBasicCredentialsWithoutASpace() throws Exception {
    LoginThrottle filter = new LoginThrottle(Duration.ofMinutes(1), null);
    filter.doFilter(request("10.0.0.1"), new MockHttpServletResponse(), WRONG);
    MockHttpServletRequest request = request("10.0.0.1");
    request.removeHeader("Authorization");
    request.addHeader("Authorization", "basic\twrong");

    MockHttpServletResponse response = new MockHttpServletResponse();
    filter.doFilter(request, response, WRONG);

    assertThat(response.getStatus()).isEqualTo(429);
  }

  private static MockHttpServletRequest request(String address) {
    return request(address, "wrong");
  }

  private static MockHttpServletRequest request(String address, String credentials) {
    MockHttpServletRequest request = new MockHttpServletRequest();
    request.setRemoteAddr(address);
    request.addHeader("Authorization", "Basic " + credentials);
    return request;
  }
}
