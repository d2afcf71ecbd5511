package id.kabar.orders.customer;

/** The statements about a customer's addresses that several packages share. */
public final class CustomerSql {

  /**
   * Takes {@link EmailAddress#spellings()} and {@link EmailAddress#pattern()}. The pattern decides;
   * the conditions before it only narrow the rows through two indexes.
   */
  public static final String HAS_ADDRESS =
      """
      (lower(customer_email) in (:spellings)
          or (customer_email || lower(customer_email) ~ '[^ -~]' and address_key(customer_email) = any(address_keys(:spellings))))
        and customer_email ~ :pattern
      """;

  /** The same for an order that had the address before a correction. */
  public static final String HAD_ADDRESS =
      """
      former_emails <> '{}' and address_keys(variadic former_emails) && address_keys(:spellings)
        and exists (select from unnest(former_emails) former where former ~ :pattern)
      """;

  /**
   * The ids of the requested emails that support has sent again, to or from this address, and of
   * those to staff that are about it.
   */
  public static final String RELATED_EMAILS =
      """
      select email_id
      from email_redirect
      where address_keys(variadic former_emails || recipient) && address_keys(:spellings)
        and exists (select from unnest(former_emails || recipient) address where address ~ :pattern)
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
