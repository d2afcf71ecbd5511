package id.kabar.orders.attachment;

import id.kabar.orders.outbox.Outbox;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.sql.Types;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.support.SqlBinaryValue;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The stored files and messages, by event. They are committed with their event, or not at all. */
@Component
public class Attachments {

  private static final Logger log = LoggerFactory.getLogger(Attachments.class);
  private static final int EXPIRY_BATCH = 20;

  /** A file is read in parts, because the driver needs three times the size of a value. */
  private static final int PART_BYTES = 512 * 1024;

  /** {@code messageBytes} is null without a message, and 0 once it has expired or was erased. */
  private record Summary(
      int count,
      int bytes,
      @Nullable Integer messageBytes,
      boolean mime,
      @Nullable String messageId,
      boolean bulk) {}

  /** {@code available} is false once the message has expired or was erased. */
  public record StoredMessage(MessageForm form, boolean available) {}

  private final JdbcClient jdbc;
  private final AttachmentSettings settings;

  Attachments(JdbcClient jdbc, AttachmentSettings settings) {
    this.jdbc = jdbc;
    this.settings = settings;
  }

  /**
   * Stores the files of an event, and returns the event with their summary. Without files, it runs
   * no statement.
   */
  @Transactional(propagation = Propagation.MANDATORY)
  public Outbox.Event store(Outbox.Event event, @Nullable NewAttachments attachments) {
    if (attachments == null) {
      return event;
    }
    int position = 0;
    for (NewAttachment file : attachments.files()) {
      store(event, position++, file, false);
    }
    NewAttachments.Message message = attachments.message();
    if (message != null) {
      store(event, message.form().position, message.asFile(), message.bulk());
    }
    return withSummary(event);
  }

  private void store(Outbox.Event event, int position, NewAttachment file, boolean bulk) {
    int size = file.content().length;
    jdbc.sql(AttachmentSql.STORE)
        .param("eventId", event.id())
        .param("position", position)
        .param("contentId", file.contentId())
        .param("aggregateId", event.aggregateId())
        .param("name", file.name())
        .param("contentType", file.contentType())
        .param("bulk", bulk)
        // As a stream, because the driver copies an array.
        .param(
            "content",
            new SqlBinaryValue(new ByteArrayInputStream(file.content()), size),
            Types.BINARY)
        .update();
  }

  /**
   * Adds attachmentCount and attachmentBytes if the event has files, even expired ones, and
   * messageBytes, mime, messageId and bulk as they apply to its message.
   */
  public Outbox.Event withSummary(Outbox.Event event) {
    JsonNode summary = withSummary(event.id(), JsonNodeFactory.instance.objectNode());
    if (summary.isEmpty()) {
      return event;
    }
    // Joined as text: parsing the payload again could change the form of its numbers.
    String payload = event.payload();
    return new Outbox.Event(
        event.id(),
        event.aggregateType(),
        event.aggregateId(),
        event.type(),
        payload.substring(0, payload.lastIndexOf('}')) + "," + summary.toString().substring(1),
        event.headers());
  }

  /** The same for a payload, which is changed and returned. */
  public JsonNode withSummary(UUID eventId, ObjectNode payload) {
    Summary stored = summary(eventId);
    if (stored.count() > 0) {
      payload.put("attachmentCount", stored.count()).put("attachmentBytes", stored.bytes());
    }
    if (stored.messageBytes() != null) {
      payload.put("messageBytes", stored.messageBytes());
    }
    if (stored.mime()) {
      payload.put("mime", true);
    }
    if (stored.messageId() != null) {
      payload.put("messageId", stored.messageId());
    }
    return stored.bulk() ? payload.put("bulk", true) : payload;
  }

  private Summary summary(UUID eventId) {
    return jdbc.sql(AttachmentSql.SUMMARY)
        .param("eventId", eventId)
        .param("message", AttachmentSql.MESSAGE)
        .param("mime", AttachmentSql.MIME)
        .query(Summary.class)
        .single();
  }

  /** The files of an event, in the order of its request. */
  public List<AttachmentView> of(UUID eventId) {
    return between(eventId, 0, AttachmentSql.MESSAGE - 1);
  }

  /** What is recorded about the content of a message. */
  public Optional<StoredMessage> messageOf(UUID eventId) {
    Summary stored = summary(eventId);
    MessageForm form = stored.mime() ? MessageForm.MIME : MessageForm.FIELDS;
    return Optional.ofNullable(stored.messageBytes())
        .map(bytes -> new StoredMessage(form, bytes > 0));
  }

  Optional<AttachmentView> rowOf(UUID eventId, MessageForm form) {
    return between(eventId, form.position, form.position).stream().findAny();
  }

  private List<AttachmentView> between(UUID eventId, int first, int last) {
    return jdbc.sql(AttachmentSql.OF_EVENT)
        .param("eventId", eventId)
        .param("first", first)
        .param("last", last)
        .query(AttachmentView.class)
        .list();
  }

  /**
   * Returns a warning if a request's files are not those of its email. A repeated request is never
   * rejected for them, because a shop may generate its invoice again, with other bytes.
   *
   * @param eventId null if the request has no event
   * @param created false if an earlier request had already recorded it
   */
  public @Nullable String warningUnlessStored(
      @Nullable UUID eventId, @Nullable NewAttachments attachments, boolean created) {
    if (attachments == null) {
      return null;
    }
    List<AttachmentView> stored = eventId == null ? List.of() : of(eventId);
    if (created) {
      return stored.isEmpty()
          ? "were dropped: this request causes no email, because the email is turned off or the customer was erased"
          : null;
    }
    List<String> given = attachments.files().stream().map(NewAttachment::sha256).toList();
    return given.equals(stored.stream().map(AttachmentView::sha256).toList())
        ? null
        : "were dropped: an earlier request recorded this with other files or none; send new files with POST /emails";
  }

  boolean areSecret(UUID eventId) {
    return jdbc.sql(AttachmentSql.ARE_SECRET).param(eventId).query(Boolean.class).single();
  }

  /** Returns nothing once the file has expired or was erased. */
  Optional<byte[]> content(UUID eventId, int position, int size) {
    ByteBuffer content = ByteBuffer.allocate(size);
    while (content.hasRemaining()) {
      Optional<byte[]> part =
          jdbc.sql(AttachmentSql.PART)
              .param("eventId", eventId)
              .param("position", position)
              .param("offset", content.position())
              .param("length", PART_BYTES)
              .query((row, _) -> row.getBytes(1))
              .optional();
      if (part.isEmpty()) {
        return Optional.empty();
      }
      content.put(part.get());
    }
    return Optional.of(content.array());
  }

  @Scheduled(initialDelay = 1, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
  void expire() {
    int total = 0;
    int expired;
    do {
      expired =
          jdbc.sql(AttachmentSql.EXPIRE)
              .param("retention", settings.retention().toString())
              .param("limit", EXPIRY_BATCH)
              .update();
      total += expired;
    } while (expired == EXPIRY_BATCH);
    if (total > 0) {
      log.info("Removed the content of {} expired attachments", total);
    }
  }
}
