package id.kabar.orders.customer;

/** The condition by which both search and erasure find a customer's orders. */
public final class CustomerSql {

  /**
   * Takes {@link EmailAddress#spellings()} and {@link EmailAddress#pattern()}. The pattern decides;
   * the first line only narrows the rows through two indexes.
   */
  public static final String HAS_ADDRESS =
      """
      (lower(customer_email) in (:spellings) or customer_email || lower(customer_email) ~ '[^ -~]')
        and customer_email ~ :pattern
      """;

  private CustomerSql() {}
}
