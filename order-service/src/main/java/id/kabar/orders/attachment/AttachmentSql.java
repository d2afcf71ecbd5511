package id.kabar.orders.attachment;

/** The statements of {@link Attachments}. */
final class AttachmentSql {

  static final String STORE =
      """
      insert into attachment (event_id, position, aggregate_id, name, content_type, size, sha256, content)
      values (:eventId, :position, :aggregateId::uuid, :name, :contentType, :size, :sha256, :content)
      """;

  static final String OF_EVENT =
      """
      select name, content_type, size, sha256, content is not null as available
      from attachment
      where event_id = :eventId
      order by position
      """;

  static final String ARE_SECRET =
      "select exists (select from email_request where event_id = ? and secret)";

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
      set name = null, content = null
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
