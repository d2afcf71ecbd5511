package id.kabar.orders.attachment;

import static java.util.stream.Collectors.toMap;

import id.kabar.orders.outbox.Outbox;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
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

  /** What an event says about one of its files, or about its message. */
  private record Summary(
      int position, int size, boolean available, @Nullable String contentId, boolean bulk) {
    boolean isMessage() {
      return position >= AttachmentSql.MESSAGE;
    }

    MessageForm form() {
      return MessageForm.at(position);
    }
  }

  /** {@code available} is false once the message has expired or was erased. */
  public record StoredMessage(MessageForm form, boolean available) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record ShortMessage(UUID eventId, MessageForm form, byte[] content) {}

  /** A new event, and what is stored beside it. */
  public record EventWithFiles(Outbox.Event event, @Nullable NewAttachments files) {}

  private final JdbcClient jdbc;
  private final NamedParameterJdbcTemplate batches;
  private final AttachmentSettings settings;

  Attachments(JdbcClient jdbc, NamedParameterJdbcTemplate batches, AttachmentSettings settings) {
    this.jdbc = jdbc;
    this.batches = batches;
    this.settings = settings;
  }

  /**
   * Stores the files of events as one batch, and returns each event with its summary. Without
   * files, it runs no statement.
   */
  @Transactional(propagation = Propagation.MANDATORY)
  public List<Outbox.Event> store(List<EventWithFiles> events) {
    List<SqlParameterSource> batch = new ArrayList<>();
    List<Outbox.Event> summarized = new ArrayList<>();
    for (EventWithFiles it : events) {
      summarized.add(it.files() == null ? it.event() : addTo(batch, it.event(), it.files()));
    }
    batches.batchUpdate(AttachmentSql.STORE, batch.toArray(SqlParameterSource[]::new));
    return summarized;
  }

  private static Outbox.Event addTo(
      List<SqlParameterSource> batch, Outbox.Event event, NewAttachments attachments) {
    List<Summary> stored = new ArrayList<>();
    for (NewAttachment file : attachments.files()) {
      stored.add(addTo(batch, event, stored.size(), file, false));
    }
    NewAttachments.Message message = attachments.message();
    if (message != null) {
      stored.add(addTo(batch, event, message.form().position, message.asFile(), message.bulk()));
    }
    return withSummary(event, stored);
  }

  private static Summary addTo(
      List<SqlParameterSource> batch,
      Outbox.Event event,
      int position,
      NewAttachment file,
      boolean bulk) {
    int size = file.content().length;
    batch.add(
        new MapSqlParameterSource()
            .addValue("eventId", event.id())
            .addValue("position", position)
            .addValue("contentId", file.contentId(), Types.VARCHAR)
            .addValue("aggregateId", event.aggregateId())
            .addValue("name", file.name())
            .addValue("contentType", file.contentType())
            .addValue("bulk", bulk)
            // As a stream, because the driver copies an array.
            .addValue(
                "content",
                new SqlBinaryValue(new ByteArrayInputStream(file.content()), size),
                Types.BINARY));
    return new Summary(position, size, true, file.contentId(), bulk);
  }

  /**
   * Adds attachmentCount and attachmentBytes if the event has files, even expired ones, and
   * messageBytes, mime, messageId and bulk as they apply to its message.
   */
  public Outbox.Event withSummary(Outbox.Event event) {
    return withSummary(event, summaries(event.id()));
  }

  private static Outbox.Event withSummary(Outbox.Event event, List<Summary> stored) {
    JsonNode summary = fieldsOf(stored);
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

  /** The same fields by event id, for those of these events that have files or a message. */
  public Map<UUID, ObjectNode> summariesOf(List<UUID> eventIds) {
    return jdbc
        .sql(AttachmentSql.EVENTS_WITH_FILES)
        .param("eventIds", eventIds.toArray(UUID[]::new))
        .query(UUID.class)
        .list()
        .stream()
        .collect(toMap(id -> id, id -> fieldsOf(summaries(id))));
  }

  private static ObjectNode fieldsOf(List<Summary> stored) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    List<Summary> files = stored.stream().filter(it -> !it.isMessage()).toList();
    if (!files.isEmpty()) {
      fields.put("attachmentCount", files.size());
      fields.put("attachmentBytes", files.stream().mapToInt(Summary::size).sum());
    }
    Summary message = stored.stream().filter(Summary::isMessage).findAny().orElse(null);
    if (message == null) {
      return fields;
    }
    fields.put("messageBytes", message.available() ? message.size() : 0);
    if (message.form() == MessageForm.MIME) {
      fields.put("mime", true);
      Optional.ofNullable(message.contentId()).ifPresent(id -> fields.put("messageId", id));
    }
    return message.bulk() ? fields.put("bulk", true) : fields;
  }

  private List<Summary> summaries(UUID eventId) {
    return jdbc.sql(AttachmentSql.SUMMARY).param("eventId", eventId).query(Summary.class).list();
  }

  /** The files of an event, in the order of its request. */
  public List<AttachmentView> of(UUID eventId) {
    return between(eventId, 0, AttachmentSql.MESSAGE - 1);
  }

  /** What is recorded about the content of a message. */
  public Optional<StoredMessage> messageOf(UUID eventId) {
    return summaries(eventId).stream()
        .filter(Summary::isMessage)
        .findAny()
        .map(message -> new StoredMessage(message.form(), message.available()));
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

  /** Whether any of these events belongs to a secret email or a private message. */
  boolean areSecret(List<UUID> eventIds) {
    return jdbc.sql(AttachmentSql.ARE_SECRET)
        .param(eventIds.toArray(UUID[]::new))
        .query(Boolean.class)
        .single();
  }

  /** Returns a message that is available and that one statement can read. */
  Optional<byte[]> shortMessage(UUID eventId, MessageForm form) {
    return jdbc.sql(AttachmentSql.WHOLE)
        .param("eventId", eventId)
        .param("position", form.position)
        .param("length", PART_BYTES)
        .query((row, _) -> row.getBytes(1))
        .optional();
  }

  /** Returns the first of these events' available messages, as many as one statement can read. */
  List<ShortMessage> shortMessages(List<UUID> eventIds) {
    return jdbc.sql(AttachmentSql.SHORT_MESSAGES)
        .param("eventIds", eventIds.toArray(UUID[]::new))
        .param("first", AttachmentSql.MESSAGE)
        .param("length", PART_BYTES)
        .query(
            (row, _) ->
                new ShortMessage(
                    row.getObject(1, UUID.class), MessageForm.at(row.getInt(2)), row.getBytes(3)))
        .list();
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
