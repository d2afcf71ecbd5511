package id.kabar.localstack.deployment;

/**
 * Direct access to the servers of a deployment on this machine.
 *
 * @param orders JDBC URL of the orders database
 * @param notifications JDBC URL of the notifications database
 * @param user the superuser of both databases, with this password
 * @param kafka bootstrap servers
 * @param provider base URL of the email stub
 */
public record Endpoints(
    String orders,
    String notifications,
    String user,
    String password,
    String kafka,
    String provider) {}
