package id.kabar.operators;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Operator accounts. A password is plain text or a prefixed hash: <code>{bcrypt}$2a$10$…</code>
 *
 * @param password Password of the user {@code operator}, who has all rights. If unset, that user
 *     does not exist.
 * @param users Additional accounts by name, so that audit records show who acted.
 * @param pauseAfterFailure Minimum delay between login attempts from one address with credentials
 *     that have not been accepted before.
 */
@ConfigurationProperties("operator")
record OperatorSettings(
    @DefaultValue("") String password,
    @DefaultValue Map<String, User> users,
    @DefaultValue("1s") Duration pauseAfterFailure) {

  private static final Pattern HASH = Pattern.compile("\\{(bcrypt|pbkdf2[@\\w]*)}.+");

  /**
   * One operator.
   *
   * @param password Password of the account, as plain text or a prefixed hash.
   * @param readOnly Whether the account is limited to reading, whatever its role.
   * @param role {@code operator} for all rights, {@code reader} to read only, or {@code support} to
   *     search for orders and resend their emails.
   */
  record User(
      @DefaultValue("") String password,
      @DefaultValue("false") boolean readOnly,
      @DefaultValue("operator") Role role) {

    User {
      role = readOnly ? Role.READER : role;
    }

    /** As Spring Security stores it. */
    String stored() {
      return HASH.matcher(password).matches() ? password : "{noop}" + password;
    }

    @Override
    public String toString() {
      return "User[role=" + role + "]";
    }
  }

  Map<String, User> all() {
    Map<String, User> all = new HashMap<>(users);
    if (!password.isBlank()) {
      all.put("operator", new User(password, false, Role.OPERATOR));
    }
    all.forEach(
        (name, user) -> {
          if (user.password().isBlank()) {
            throw new InvalidConfigurationPropertyValueException(
                "operator.users." + name + ".password", "", "Give " + name + " a password.");
          }
        });
    return all;
  }

  /** Without the passwords: this text may end up in a log. */
  @Override
  public String toString() {
    return "OperatorSettings[users=" + users.keySet() + "]";
  }
}
