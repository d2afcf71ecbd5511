package id.kabar.oneserver;

import static id.kabar.oneserver.EnvFile.line;

import id.kabar.operatorcli.keys.ApiKey;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.support.link.Route;
import id.kabar.support.tls.RequiredTls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the settings and templates of a server folder with which this release could stop sending.
 */
final class SettingsCheck {

  /** Before it, TLS was optional, and the provider http assumed idempotency keys. */
  private static final String SAFE_DEFAULTS = "0.12.0";

  /** Before it, customers' tokens could pay, and MySQL's mode PREFERRED meant plain text. */
  private static final String SAFE_ACCESS = "0.13.0";

  /** Before it, tokens needed no audience. */
  private static final String REQUIRED_AUDIENCE = "0.14.0";

  private static final String JWT = "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_";
  private static final String SMTP = "SPRING_MAIL_PROPERTIES_MAIL_SMTP_";

  private final ServerFolder folder;
  private final ServiceSettings orders;
  private final ServiceSettings notifications;
  private final ServiceSettings relay;
  private final boolean hadOldDefaults;
  private final boolean hadOldAccess;
  private final boolean hadOptionalAudience;
  private final List<String> changes = new ArrayList<>();

  /**
   * Checks nothing yet.
   *
   * @param version the one that has last run with these settings
   */
  SettingsCheck(Containers containers, String version) {
    JsonNode configuration = containers.configuration();
    this.folder = containers.folder();
    this.orders = ServiceSettings.of("order-service", configuration);
    this.notifications = ServiceSettings.of("notification-service", configuration);
    this.relay = ServiceSettings.of("outbox-relay", configuration);
    this.hadOldDefaults = Release.isNewer(SAFE_DEFAULTS, version);
    this.hadOldAccess = Release.isNewer(SAFE_ACCESS, version);
    this.hadOptionalAudience = Release.isNewer(REQUIRED_AUDIENCE, version);
  }

  /**
   * Returns advice for the owner, who need not follow it for emails to be sent.
   *
   * @param state what the command has done so far, in a sentence
   * @throws ServerFailed with the changes to make, and the lines to choose from
   */
  Optional<String> require(String state) {
    Stream.of(orders, relay, notifications).map(RejectedInput::fixesFor).forEach(changes::addAll);
    checkRequired();
    if (Stream.of("ISSUER_URI", "JWK_SET_URI", "PUBLIC_KEY_LOCATION")
        .anyMatch(name -> orders.has(JWT + name))) {
      checkAudience();
      checkCustomers();
    }
    checkShopDatabase();
    if (folder.hasHostLink()) {
      checkLink(Route.DATABASE, orders);
      checkLink(Route.MAIL, notifications);
    }
    if (hadOldDefaults) {
      checkLogin();
      checkOwnKey();
    }
    Optional<String> advice =
        Stream.concat(
                uncheckedImports().filter(_ -> hadOptionalAudience).stream(),
                howToKeepIdempotencyKeys().filter(_ -> hadOldDefaults).stream())
            .reduce((first, second) -> first + "\n\n" + second);
    if (changes.isEmpty()) {
      return advice;
    }
    throw new ServerFailed(
        "With the settings in %s, this release could stop sending. %s Make these changes, and repeat the command. If compose.override.yaml sets a variable, change it there.%n%n%s%s"
            .formatted(
                folder,
                state,
                String.join("\n\n", changes),
                advice.map("\n\n"::concat).orElse("")));
  }

  private void checkRequired() {
    if (!orders.has("ORDERS_DEFAULT_CURRENCY")) {
      offer(
          orders,
          "A default currency is required",
          "ORDERS_DEFAULT_CURRENCY=IDR # the former default, or your own currency",
          "ORDERS_DEFAULT_CURRENCY=none # every order must name its currency");
    }
    if (!notifications.has("EMAIL_FROM")) {
      offer(
          notifications,
          "A sender is required",
          "EMAIL_FROM=no-reply@toko.example # with your own address");
    }
    if (!notifications.has("NOTIFICATION_ORDERS_URL")) {
      offer(
          notifications,
          "The URL of order-service is required",
          "NOTIFICATION_ORDERS_URL=http://order-service:8080");
    }
  }

  private void checkAudience() {
    String audiences = orders.get(JWT + "AUDIENCES") + orders.get(JWT + "AUDIENCES_0");
    if (audiences.replace(",", "").isBlank()
        && !orders.get("ORDERS_ACCESS_ANY_AUDIENCE").matches("(?i)true|on|yes|1")) {
      offer(
          orders,
          "With tokens, order-service requires an audience. First check that the tokens of the shop and of notification-service have it in their claim aud, or order-service will reject them",
          JWT + "AUDIENCES=https://orders.example.com # with the audience of your tokens",
          "ORDERS_ACCESS_ANY_AUDIENCE=true # if they have none; tokens for other APIs are accepted, as before");
    }
  }

  private void checkCustomers() {
    boolean hasClaim = orders.has("ORDERS_ACCESS_CUSTOMER_CLAIM");
    if (!hasClaim && !orders.get("ORDERS_ACCESS_CUSTOMER_TOKENS").matches("(?i)false|off|no|0")) {
      offer(
          orders,
          "With tokens, order-service must know whether customers can get them",
          "ORDERS_ACCESS_CUSTOMER_CLAIM=email # if they can; first give your services' tokens the scope orders:all",
          "ORDERS_ACCESS_CUSTOMER_TOKENS=false # if only your services can; every token reaches all orders, as before");
    }
    if (hasClaim && hadOldAccess && !orders.has("ORDERS_ACCESS_CUSTOMER_PAYMENTS")) {
      offer(
          orders,
          "A customer's token can no longer mark its order paid, unless a setting allows it",
          "ORDERS_ACCESS_CUSTOMER_PAYMENTS=false # if the shop reports payments with a key or the scope orders:all",
          "ORDERS_ACCESS_CUSTOMER_PAYMENTS=true # as before, which lets a customer claim to have paid");
    }
  }

  private void checkShopDatabase() {
    var setting = orders.find("ORDERS_SHOP_OUTBOX_URL").orElse(null);
    if (setting != null && newlyRequiresTls(setting.getValue())) {
      String joint = setting.getValue().contains("?") ? "&" : "?";
      boolean postgres = setting.getValue().startsWith("jdbc:postgresql:");
      offer(
          orders,
          "The shop's database now requires TLS, unless its URL states a mode other than MySQL's PREFERRED",
          lineWith(
                  setting.getKey(),
                  setting,
                  joint + (postgres ? "sslmode=require" : "sslMode=trust"))
              + " # if that server offers TLS",
          lineWith(
                  setting.getKey(),
                  setting,
                  joint + (postgres ? "sslmode=prefer" : "sslMode=disable"))
              + " # as before, which may be unencrypted");
    }
  }

  private void checkLink(Route route, ServiceSettings settings) {
    Optional<String> conflict = route.conflict(settings.asMap());
    List<Integer> ports = route.ports(settings.asMap());
    if (conflict.isPresent()) {
      changes.add(conflict.get());
    } else if (!route.forwarded(folder.variables()).containsAll(ports)) {
      changes.add(
          "%s needs the ports %s of localhost, but host-link does not forward all of them. Set %s in .env, with commas between several ports."
              .formatted(route.service(), ports, String.join(" or ", route.portVariables())));
    }
  }

  /** Another {@code sslMode}, or {@code useSSL}, decides as it did before. */
  private boolean newlyRequiresTls(String url) {
    String rest = RequiredTls.withoutPreferred(url);
    return rest.equals(url)
        ? hadOldDefaults && RequiredTls.forDatabase(url)
        : hadOldAccess && !rest.matches("(?i).*[?&](ssl[-_]?mode|useSSL)=.*");
  }

  /** A login with a token has always required TLS. A rare spelling of a mode counts as none. */
  private void checkLogin() {
    boolean sendsPassword =
        uses("smtp")
            && (notifications.has("SPRING_MAIL_USERNAME")
                || notifications.has("SPRING_MAIL_PASSWORD"))
            && !notifications.has("EMAIL_SMTP_OAUTH2_TOKEN_URI")
            && RequiredTls.forLogin(notifications.get("SPRING_MAIL_HOST"));
    boolean statesTls =
        notifications.has(SMTP + "STARTTLS_REQUIRED")
            || notifications.is(SMTP + "STARTTLS_ENABLE", "false")
            || notifications.is(SMTP + "SSL_ENABLE", "true")
            || notifications.is("SPRING_MAIL_PROTOCOL", "smtps")
            || notifications.is("SPRING_MAIL_PORT", "465");
    if (sendsPassword && !statesTls) {
      offer(
          notifications,
          "The login at the mail server now requires TLS, unless a setting switches that off",
          SMTP + "STARTTLS_REQUIRED=true # if that server offers STARTTLS",
          SMTP + "STARTTLS_REQUIRED=false # as before, which may send the password unencrypted");
    }
  }

  /** Older versions went on sending while order-service rejected that key. */
  private void checkOwnKey() {
    if (!notifications.is("NOTIFICATION_ORDERS_TOKENFILE", "/run/secrets/orders-key")
        || notifications.has("NOTIFICATION_ORDERS_OAUTH2_TOKENURI")
        || importsSettings(orders)) {
      return;
    }
    String secret = folder.read("secrets/orders-key").strip();
    String hash = ApiKey.hashOf(secret);
    if (secret.startsWith("kabar_") && !orders.mentions(hash.substring("sha256:".length()))) {
      offer(
          orders,
          "All emails would wait, because order-service does not accept the key in secrets/orders-key",
          "ORDERS_ACCESS_KEYS_NOTIFICATIONS_HASHES="
              + hash
              + " # or put an accepted key into that file");
    }
  }

  private Optional<String> uncheckedImports() {
    return Optional.of(
            "This check cannot read all imported settings. If they have an old name, or name a token issuer, the shop's database or the login at the mail server, follow UPGRADING.md, or Kabar may stop sending.")
        .filter(
            _ -> Stream.of(orders, relay, notifications).anyMatch(SettingsCheck::importsSettings));
  }

  private static boolean importsSettings(ServiceSettings settings) {
    return Stream.of(
            "SPRING_CONFIG_IMPORT", "SPRING_CONFIG_ADDITIONAL_LOCATION", "SPRING_APPLICATION_JSON")
        .anyMatch(settings::has);
  }

  private Optional<String> howToKeepIdempotencyKeys() {
    boolean stated =
        notifications.has("EMAIL_HTTP_IDEMPOTENT_URL")
            || (notifications.has("EMAIL_IDEMPOTENCY_KEYS")
                && !notifications.is("EMAIL_FALLBACK_PROVIDER", "http"));
    return notifications
        .find("EMAIL_URL")
        .filter(_ -> uses("http") && !stated)
        .map(
            url ->
                "The provider http no longer assumes idempotency keys, so an email whose response is lost waits for an operator. If your endpoint honors Idempotency-Key, add this line to notification-service.env, and apply it with `docker compose up -d --wait`:%n  %s"
                    .formatted(lineWith("EMAIL_HTTP_IDEMPOTENT_URL", url, "")));
  }

  /** A URL with a password is not printed. Compose fills in an earlier variable of an env file. */
  private static String lineWith(String name, Map.Entry<String, String> url, String suffix) {
    return url.getValue().matches("(?i).*(password=|@).*")
        ? "%s=\"${%s}%s\"".formatted(name, url.getKey(), suffix)
        : line(name, url.getValue() + suffix);
  }

  private boolean uses(String provider) {
    return (provider.equals("http") && !notifications.has("EMAIL_PROVIDER"))
        || notifications.is("EMAIL_PROVIDER", provider)
        || notifications.is("EMAIL_FALLBACK_PROVIDER", provider);
  }

  private void offer(ServiceSettings settings, String problem, String... lines) {
    changes.add(
        "%s. Add one of these lines to the end of %s.env:%n  %s"
            .formatted(problem, settings.service(), String.join("\n  ", lines)));
  }
}
