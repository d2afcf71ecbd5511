package id.kabar.oneserver;

import static id.kabar.oneserver.Question.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.regex.Pattern;

/** The shop's database, from a URL as JDBC, frameworks and hosting providers write it. */
record ShopDatabaseUrl(boolean postgres, String host, int port, String name, String query) {

  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?:jdbc:)?(?:(?<postgres>postgres(?:ql)?|pgsql|postgis)|mysql2?|mariadb)(?:\\+\\w+)?://(?:[^/?]*@)?(?<host>[\\w.-]+|\\[::1])(?::(?<port>\\d+))?/(?<name>[^/?]+)/?(?<query>\\?.*|)");
  private static final Pattern PASSWORD =
      Pattern.compile("(?i)//.*[:/].*@|(pass|pwd|secret|token)[\\w.-]*\\s*=");

  /** Drops the user, which is the application's. No message quotes the text. */
  static ShopDatabaseUrl parse(String text) {
    String anonymous = text.replaceAll("(?i)(?<=[?&])user(name)?=[^&;]*&?", "");
    require(
        !PASSWORD.matcher(decode(anonymous)).find(),
        "Remove the password from the URL, and any @ after the host. Kabar gets its own account, with a generated password.");
    String fix =
        "Write a URL with one host and a database, and no socket, such as postgres://localhost:5432/shop or mysql://db.example.com/shop.";
    var url = URL.matcher(anonymous.replaceFirst("[?&]$", ""));
    require(url.matches() && !text.matches("(?i).*[?&](host|\\w*socket)=.*"), fix);
    String name = decode(url.group("name"));
    require(
        !name.matches("(?s)-.*|.*([\\p{Cc}/?=%]|\\$\\{).*"),
        "Kabar cannot use a database name with a leading hyphen, /, ?, =, %, ${ or a line break.");
    boolean postgres = url.group("postgres") != null;
    boolean local = Question.LOOPBACK.matcher(url.group("host")).matches();
    String host = local ? "localhost" : url.group("host");
    int port =
        url.group("port") != null ? Question.port(url.group("port")) : postgres ? 5432 : 3306;
    String query = url.group("query").replaceFirst("([?&])schema=", "$1currentSchema="); // Prisma's
    return new ShopDatabaseUrl(postgres, host, port, name, query);
  }

  /** Only PostgreSQL's driver decodes the name. */
  String jdbc() {
    String path = postgres ? URLEncoder.encode(name, UTF_8).replace("+", "%20") : name;
    return "jdbc:%s://%s:%s/%s%s"
        .formatted(postgres ? "postgresql" : "mysql", host, port, path, query);
  }

  /** PostgreSQL's first schema, quoted. As in SQL, a name without quotes is in lower case. */
  String schema() {
    var found = Pattern.compile("[?&]currentSchema=(\"[^\"]+\"|[^&,]+)").matcher(decode(query));
    String schema = found.find() ? found.group(1) : "public";
    return schema.matches("\"[^\"]+\"") ? schema : quote(schema.toLowerCase(Locale.ROOT));
  }

  String quote(String identifier) {
    String mark = postgres ? "\"" : "`";
    return mark + identifier.replace(mark, mark + mark) + mark;
  }

  private static String decode(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }
}
