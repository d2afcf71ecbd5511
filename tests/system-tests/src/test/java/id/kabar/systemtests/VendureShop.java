package id.kabar.systemtests;

import id.kabar.systemtests.OrderEmail.Kind;
import id.kabar.testservers.Database;
import id.kabar.testservers.ExternalProgram;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.jdbc.core.RowMapper;

/**
 * Vendure with the plugin of examples/vendure, driven by the program in shops/vendure.
 *
 * @param project the folder in which both are compiled
 */
record VendureShop(Path project, ExampleDatabase database) implements ExampleShop {

  private static final String ORDERS =
      """
      with orders as (
        select o.id, o.code, o.state, o."currencyCode" as currency, c."emailAddress" as email,
               c."firstName" || ' ' || c."lastName" as name
        from "order" o
        join customer c on c.id = o."customerId"
        where o.code like 'VEN-%')
      """;

  /** A receipt includes an additional payment only if the first one was settled after it. */
  private static final String PAYMENTS =
      """
      select o.*, p.placed, case when p.authorized then p.amount else p.placed end as amount
      from orders o
      join (select "orderId", sum(amount) as amount, bool_or(metadata::json ->> 'state' = 'Authorized') as authorized,
                   sum(amount) filter (where metadata::json ->> 'additional' is null) as placed
            from payment
            where state = 'Settled'
            group by 1) p on p."orderId" = o.id
      """;

  private static final String REFUNDS =
      """
      select o.*, r.id as reference, r.total as amount
      from orders o
      join payment p on p."orderId" = o.id
      join refund r on r."paymentId" = p.id and r.state = 'Settled'
      """;

  private static final String SHIPMENTS =
      """
      select o.*, f.id as reference
      from orders o
      join order_fulfillments_fulfillment link on link."orderId" = o.id
      join fulfillment f on f.id = link."fulfillmentId" and f.state in ('Shipped', 'Delivered')
      """;

  @Override
  public String name() {
    return "vendure";
  }

  @Override
  public List<String> command() {
    return List.of(
        ExternalProgram.require("node").toString(), project.resolve("dist/shop.js").toString());
  }

  @Override
  public Map<String, String> environment() {
    Database owner = database.owner();
    String prefix = "postgres://%s:%s@".formatted(owner.user(), owner.password());
    return Map.of(
        "VENDURE_DISABLE_TELEMETRY",
        "true",
        "SHOP_DATABASE",
        owner.jdbcUrl().replace("jdbc:postgresql://", prefix),
        "SHOP_CUSTOMERS",
        Shop.CUSTOMERS);
  }

  @Override
  public int progress() {
    return database.count(ORDERS + "select count(*) from orders");
  }

  @Override
  public int rollbacks() {
    return database.count("select coalesce(pg_sequence_last_value('rollbacks'), 0)");
  }

  /** An order whose payment was authorized first also gets a confirmation. */
  @Override
  public List<OrderEmail> committed() {
    return Stream.of(
            emails(PAYMENTS, (row, _) -> receipt(row, "amount")),
            emails(PAYMENTS + "where p.authorized", (row, _) -> notice(row)),
            emails(PAYMENTS + "where o.state = 'Cancelled'", (row, _) -> notice(row)),
            emails(REFUNDS, (row, _) -> refund(row)),
            emails(SHIPMENTS, (row, _) -> shipment(row)))
        .flatMap(List::stream)
        .toList();
  }

  private List<OrderEmail> emails(String query, RowMapper<OrderEmail> mapper) {
    return database.sql(ORDERS + query).query(mapper).list();
  }

  private static OrderEmail receipt(ResultSet row, String total) throws SQLException {
    return OrderEmail.receipt(
        row.getString("email"),
        row.getString("name"),
        row.getString("code"),
        row.getString("currency"),
        amount(row, total));
  }

  /** A confirmation or a cancellation. */
  private static OrderEmail notice(ResultSet row) throws SQLException {
    OrderEmail receipt = receipt(row, "placed");
    return new OrderEmail(
        Kind.OTHER, receipt.to(), receipt.name(), receipt.orderNumber(), "", receipt.amount());
  }

  private static OrderEmail refund(ResultSet row) throws SQLException {
    return OrderEmail.refund(
        row.getString("email"),
        row.getString("name"),
        row.getString("code"),
        row.getString("reference"),
        row.getString("currency"),
        amount(row, "amount"));
  }

  private static OrderEmail shipment(ResultSet row) throws SQLException {
    return OrderEmail.shipment(
        row.getString("email"),
        row.getString("name"),
        row.getString("code"),
        row.getString("reference"));
  }

  /** Vendure stores hundredths of every currency. */
  private static BigDecimal amount(ResultSet row, String column) throws SQLException {
    int decimals = Currency.getInstance(row.getString("currency")).getDefaultFractionDigits();
    return BigDecimal.valueOf(row.getLong(column), 2).setScale(decimals, RoundingMode.HALF_UP);
  }
}
