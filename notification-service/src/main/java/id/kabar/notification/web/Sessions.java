package id.kabar.notification.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

import id.kabar.support.digest.Sha256;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The sessions that all instances share. A session is valid only while its account has the password
 * and the role that it had at sign-in.
 *
 * <p>Spring Session stores them, but does not replace the {@code HttpSession}: its filter would
 * extend a session on every poll, and store a security context that outlives its account.
 */
@Component
class Sessions {

  /** Ends a session that is in constant use, unless the idle timeout is longer. */
  private static final Duration MAX_AGE = Duration.ofHours(12);

  /** The files of one page are requested together, and one of them is enough to extend it. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  private static final String DIGEST = "digest";

  /**
   * The secret is not stored, so a copy of the database reveals neither a usable token nor a digest
   * that passwords could be tested against.
   */
  private record Token(String id, String secret) {

    private static final Pattern FORMAT = Pattern.compile("([0-9a-f-]{36})\\.([0-9a-f-]{36})");

    static Optional<Token> parse(String text) {
      Matcher parts = FORMAT.matcher(text);
      return parts.matches()
          ? Optional.of(new Token(parts.group(1), parts.group(2)))
          : Optional.empty();
    }

    String digest(UserDetails account) {
      String text =
          String.join(
              "\n",
              secret,
              account.getUsername(),
              account.getAuthorities().toString(),
              account.getPassword());
      return Sha256.hex(text.getBytes(UTF_8));
    }
  }

  private final JdbcIndexedSessionRepository repository;
  private final UserDetailsService accounts;
  private final Duration maxAge;

  Sessions(
      JdbcTemplate jdbc,
      TransactionTemplate transaction,
      UserDetailsService accounts,
      ServerProperties server) {
    Duration timeout = server.getServlet().getSession().getTimeout();
    if (timeout == null || timeout.toMinutes() < 1) {
      throw new InvalidConfigurationPropertyValueException(
          "server.servlet.session.timeout", timeout, "Use at least one minute, such as 30m or 8h.");
    }
    this.accounts = accounts;
    this.maxAge = timeout.compareTo(MAX_AGE) > 0 ? timeout : MAX_AGE;
    this.repository = new JdbcIndexedSessionRepository(jdbc, transaction);
    repository.setTableName("operator_session");
    repository.setDefaultMaxInactiveInterval(timeout);
    repository.setConversionService(asText());
  }

  /** Replaces Java serialization; all attributes are strings. */
  private static GenericConversionService asText() {
    var conversions = new GenericConversionService();
    conversions.addConverter(Object.class, byte[].class, text -> text.toString().getBytes(UTF_8));
    conversions.addConverter(byte[].class, Object.class, bytes -> new String(bytes, UTF_8));
    return conversions;
  }

  /** Returns the token of a new session. Only this adds rows, so it also prunes them. */
  String start(String name) {
    repository.cleanUpExpiredSessions();
    return start(repository, accounts.loadUserByUsername(name));
  }

  /** Spring Session's own session class is not public, hence the type parameter. */
  private <S extends Session> String start(SessionRepository<S> store, UserDetails account) {
    S session = store.createSession();
    var token = new Token(session.getId(), UUID.randomUUID().toString());
    session.setAttribute(PRINCIPAL_NAME_INDEX_NAME, account.getUsername());
    session.setAttribute(DIGEST, token.digest(account));
    store.save(session);
    return token.id() + "." + token.secret();
  }

  /**
   * Returns the account of a valid session.
   *
   * @param extend whether the idle timeout starts again
   */
  Optional<UserDetails> resume(String token, boolean extend) {
    return Token.parse(token).flatMap(parsed -> resume(repository, parsed, extend));
  }

  private <S extends Session> Optional<UserDetails> resume(
      SessionRepository<S> store, Token token, boolean extend) {
    S session = store.findById(token.id());
    if (session == null) {
      return Optional.empty();
    }
    Instant now = Instant.now();
    Optional<UserDetails> account = unchangedAccount(session, token);
    if (account.isEmpty() || now.isAfter(session.getCreationTime().plus(maxAge))) {
      store.deleteById(token.id());
      return Optional.empty();
    }
    if (extend && now.isAfter(session.getLastAccessedTime().plus(PRECISION))) {
      session.setLastAccessedTime(now);
      store.save(session);
    }
    return account;
  }

  private Optional<UserDetails> unchangedAccount(Session session, Token token) {
    String name = session.getRequiredAttribute(PRINCIPAL_NAME_INDEX_NAME);
    String digest = session.getRequiredAttribute(DIGEST);
    try {
      return Optional.of(accounts.loadUserByUsername(name))
          .filter(
              account ->
                  MessageDigest.isEqual(
                      digest.getBytes(UTF_8), token.digest(account).getBytes(UTF_8)));
    } catch (UsernameNotFoundException removed) {
      return Optional.empty();
    }
  }

  void end(String token) {
    Token.parse(token).ifPresent(parsed -> repository.deleteById(parsed.id()));
  }
}
