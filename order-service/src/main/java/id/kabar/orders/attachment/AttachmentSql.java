package id.kabar.orders.attachment;

/** The statements of {@link Attachments}. */
public final class AttachmentSql {

  /** The first position of a {@link MessageForm}. Those of files are lower. */
  public static final int MESSAGE = 100;

  public static final int MIME = 101;

  /** Without the optimizing compiler, the JVM is many times slower at the digest. */
  static final String STORE =
      """
      insert into attachment (event_id, position, aggregate_id, name, content_type, size, sha256, content, content_id, bulk)
      select :eventId, :position, :aggregateId::uuid, :name, :contentType, length(content), encode(sha256(content), 'hex'),
             content, :contentId, :bulk
      from (select cast(:content as bytea) as content) as given
      """;

  static final String OF_EVENT =
      """
      select name, content_type, size, sha256, content is not null as available, content_id
      from attachment
      where event_id = :eventId and position between :first and :last
      order by position
      """;

  static final String EVENTS_WITH_FILES =
      "select distinct event_id from attachment where event_id = any(:eventIds)";

  static final String SUMMARY =
      """
      select position, size, content is not null as available, content_id, bulk
      from attachment
      where event_id = :eventId
      """;

  static final String ARE_SECRET =
      "select exists (select from email_request where event_id = any(?) and (secret or private))";

  static final String WHOLE =
      """
      select content
      from attachment
      where event_id = :eventId and position = :position and content is not null and size <= :length
      """;

  // "offset 0" keeps the plan on the primary key, whatever the statistics say.
  static final String SHORT_MESSAGES =
      """
      select event_id, position, content
      from (select event_id, position, content, sum(size) over (order by turn, position) as total
            from unnest(:eventIds) with ordinality wanted (id, turn)
            cross join lateral (select * from attachment where event_id = wanted.id and position >= :first offset 0) stored
            where content is not null and size <= :length) message
      where total <= :length
      """;

  static final String PART =
      """
      select substring(content from :offset + 1 for :length)
      from attachment
      where event_id = :eventId and position = :position and content is not null
      """;

  // Skip locked: several replicas expire files concurrently.
  static final String EXPIRE =
      """
      update attachment
      set name = null, content_id = null, content = null
      where (event_id, position) in (
        select event_id, position
        from attachment
        where content is not null and created_at <= now() - :retention::interval
        order by created_at
        limit :limit
        for update skip locked)
      """;

  private AttachmentSql() {}
}
