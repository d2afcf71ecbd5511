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

  /** The ids of the requested emails that support has sent again, to or from this address. */
  public static final String REDIRECTED_EMAILS =
      """
      select email_id
      from email_redirect
      where exists (select from unnest(former_emails || recipient) address where address ~ :pattern)
      """;

  private CustomerSql() {}
}
