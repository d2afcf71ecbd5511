package id.kabar.orders.customer;

/** The statements about a customer's addresses that several packages share. */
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

  /**
   * The ids of the requested emails that support has sent again, to or from this address, and of
   * those to staff that are about it.
   */
  public static final String RELATED_EMAILS =
      """
      select email_id
      from email_redirect
      where exists (select from unnest(former_emails || recipient) address where address ~ :pattern)
      union
      select id
      from (select id, concerns as customer_email from email_request where concerns is not null) concerned
      where
      """
          + HAS_ADDRESS;

  /** The first address stays first, because the order's event ids are derived from it. */
  public static final String ADD_ERASED_ADDRESS =
      """
      update orders
      set former_emails = coalesce(former_emails, array[customer_email]) || cast(:stored as text)
      where order_number = :number
        and not exists (select from erased_order where order_id = orders.id)
        and not exists (select from unnest(former_emails) former where starts_with(former, :digest))
      """;

  private CustomerSql() {}
}
