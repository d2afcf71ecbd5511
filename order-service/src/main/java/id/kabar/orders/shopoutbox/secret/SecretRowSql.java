package id.kabar.orders.shopoutbox.secret;

/** The statements of {@link SecretRows}: first for Kabar's database, then for the shop's. */
final class SecretRowSql {

  static final String EXPIRED =
      "select row_key from secret_row where expires_at <= now() order by expires_at limit ?";

  static final String FINISH = "delete from secret_row where row_key = any(:keys)";

  private static final String ROWS =
      """
      select id, lower(status) as status, EPOCH_MS[created_at] as created_ms,
             EPOCH_MS[coalesce(processed_at, created_at)] as processed_ms
      from kabar_outbox
      """;

  static final String BY_IDS = ROWS + "where id in (:ids)";

  static final String FAILED = ROWS + "where status = 'failed' and payload is not null";

  /** With an error, a done row is not recovered. A row that has changed is left alone. */
  static final String BLANK =
      """
      update kabar_outbox
      set payload = null,
          error = case when status = 'done' then coalesce(error, 'expired')
                       else concat_ws(' ', 'The secret has expired; dismiss this row.', error)
                  end
      where id = :id and lower(status) = :status and (payload is not null or error is null)
        and EPOCH_MS[coalesce(processed_at, created_at)] = :processedMs
      """;

  private SecretRowSql() {}
}
