package id.kabar.notification.web;

import static java.util.Objects.requireNonNullElse;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.web.util.WebUtils;

/**
 * The cookie that holds a session's token. A browser shares its cookies among all ports of a host,
 * so the name includes the port that the browser used.
 */
final class SessionCookie {

  private static final String NAME = "kabar-session";

  /** A browser accepts this prefix only over HTTPS, and never from a sibling domain. */
  private static final String HOST_ONLY = "__Host-";

  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");

  /** Each cookie costs a query. */
  private static final int MAX_COOKIES = 8;

  private SessionCookie() {}

  /** Includes those of other ports: they may be instances of the same deployment. */
  static List<String> tokens(HttpServletRequest request) {
    boolean secure = isSecure(request);
    return Stream.of(requireNonNullElse(request.getCookies(), new Cookie[0]))
        .filter(
            cookie ->
                cookie.getName().startsWith(HOST_ONLY + NAME)
                    || (!secure && cookie.getName().startsWith(NAME)))
        .map(Cookie::getValue)
        .toList()
        .reversed() // newest first
        .stream()
        .limit(MAX_COOKIES)
        .toList();
  }

  /** Whether this browser has signed in at this address, and has not signed out. */
  static boolean isPresent(HttpServletRequest request) {
    return WebUtils.getCookie(request, name(request)) != null;
  }

  /** The cookie ends when the browser is closed. */
  static void set(HttpServletRequest request, HttpServletResponse response, String token) {
    response.addHeader(HttpHeaders.SET_COOKIE, cookie(request, token).build().toString());
  }

  static void remove(HttpServletRequest request, HttpServletResponse response) {
    response.addHeader(HttpHeaders.SET_COOKIE, cookie(request, "").maxAge(0).build().toString());
  }

  /** Lax, because a link from a chat or a ticket must open without another sign-in. */
  private static ResponseCookie.ResponseCookieBuilder cookie(
      HttpServletRequest request, String value) {
    return ResponseCookie.from(name(request), value)
        .path("/")
        .httpOnly(true)
        .sameSite("Lax")
        .secure(isSecure(request));
  }

  /** A proxy may rewrite Host, but not Origin, which a browser sends with every POST. */
  private static String name(HttpServletRequest request) {
    String address =
        requireNonNullElse(
            request.getHeader(HttpHeaders.ORIGIN), header(request, HttpHeaders.HOST));
    Matcher port = PORT.matcher(address);
    return (isSecure(request) ? HOST_ONLY : "") + NAME + (port.find() ? "-" + port.group(1) : "");
  }

  /** These headers need no trusted proxy: a forged one only restricts the caller's own cookie. */
  private static boolean isSecure(HttpServletRequest request) {
    return request.isSecure()
        || header(request, "X-Forwarded-Proto").startsWith("https")
        || header(request, HttpHeaders.ORIGIN).startsWith("https:");
  }

  private static String header(HttpServletRequest request, String name) {
    return requireNonNullElse(request.getHeader(name), "");
  }
}
