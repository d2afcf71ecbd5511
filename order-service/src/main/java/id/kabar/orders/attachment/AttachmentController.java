package id.kabar.orders.attachment;

import static java.nio.charset.StandardCharsets.US_ASCII;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.Permits;
import id.kabar.orders.api.Problem;
import id.kabar.orders.attachment.Attachments.ShortMessage;
import id.kabar.orders.security.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the files and the message of an event. */
@Tag(name = "events")
@RestController
@RequestMapping("/events")
class AttachmentController {

  record AttachmentList(List<AttachmentView> attachments) {}

  /** A larger MIME message has files, and takes turns with them. */
  private static final int SMALL_MESSAGE = 1024 * 1024;

  private static final String MESSAGES = "application/vnd.kabar.messages";
  private static final int MAX_IDS = 100;

  private final Permits downloads = new Permits(4, "downloads");

  /** Separate, so that no password reset waits for large files. */
  private final Permits messages = new Permits(4, "downloads of messages");

  private final Attachments attachments;
  private final Caller caller;

  AttachmentController(Attachments attachments, Caller caller) {
    this.attachments = attachments;
    this.caller = caller;
  }

  @Operation(summary = "List the attachments of an event")
  @ApiResponse(responseCode = "200", description = "The files, in the order of the request")
  @GetMapping(path = "/{eventId}/attachments", produces = MediaType.APPLICATION_JSON_VALUE)
  AttachmentList listAttachments(@PathVariable UUID eventId) {
    return new AttachmentList(ifPermitted(List.of(eventId), attachments.of(eventId)));
  }

  @Operation(summary = "Download an attachment")
  @ApiResponse(
      responseCode = "200",
      description = "The file",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
              schema = @Schema(type = "string", format = "binary")))
  @ApiResponse(responseCode = "404", description = "Attachment not found")
  @ApiResponse(responseCode = "410", description = "The file has expired or was erased")
  @GetMapping("/{eventId}/attachments/{index}")
  void downloadAttachment(
      @PathVariable UUID eventId,
      @Parameter(description = "The position in the list, from 0") @PathVariable int index,
      HttpServletResponse response)
      throws IOException {
    serve(
        eventId,
        index,
        () -> find(eventId, index),
        MediaType.APPLICATION_OCTET_STREAM_VALUE,
        _ -> downloads,
        response);
  }

  @Operation(
      summary = "Get the content of a message",
      description = "A private or secret one requires the scope emails:secrets.")
  @ApiResponse(
      responseCode = "200",
      description = "The message of the request, with its repairs",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(ref = "#/components/schemas/Message")))
  @ApiResponse(
      responseCode = "404",
      description = "The event has no message, or has a MIME message")
  @ApiResponse(responseCode = "410", description = "The message has expired or was erased")
  @GetMapping("/{eventId}/message")
  void getMessage(@PathVariable UUID eventId, HttpServletResponse response) throws IOException {
    serveMessage(eventId, MessageForm.FIELDS, _ -> messages, response);
  }

  @Operation(
      summary = "Get a MIME message",
      description = "A private or secret one requires the scope emails:secrets.")
  @ApiResponse(
      responseCode = "200",
      description = "The email of the request, without Bcc and with X-Kabar-Envelope-To",
      content =
          @Content(
              mediaType = "message/rfc822",
              schema = @Schema(type = "string", format = "binary")))
  @ApiResponse(responseCode = "404", description = "The event has no MIME message")
  @ApiResponse(responseCode = "410", description = "The message has expired or was erased")
  @GetMapping("/{eventId}/mime")
  void getMimeMessage(@PathVariable UUID eventId, HttpServletResponse response) throws IOException {
    serveMessage(
        eventId, MessageForm.MIME, size -> size <= SMALL_MESSAGE ? messages : downloads, response);
  }

  @Operation(
      summary = "Download the small messages of up to 100 events",
      description =
          "For notification-service. Omits a message that is missing, expired or erased, and those beyond 512 KiB in all. A private or secret one requires the scope emails:secrets.")
  @ApiResponse(
      responseCode = "200",
      description =
          "For each message, a line with its event id, its media type and its size in bytes, separated by spaces and ended by LF. The bytes follow, as /message or /mime returns them",
      content =
          @Content(mediaType = MESSAGES, schema = @Schema(type = "string", format = "binary")))
  @ApiResponse(responseCode = "400", description = "Invalid parameter")
  @GetMapping("/messages")
  void downloadMessages(@RequestParam List<UUID> ids, HttpServletResponse response)
      throws IOException {
    if (ids.size() > MAX_IDS) {
      throw new InvalidRequest(
          List.of(new InvalidField("ids", "must have at most " + MAX_IDS + " event ids")));
    }
    messages.acquire();
    try {
      write(joined(ifPermitted(ids, attachments.shortMessages(ids))), MESSAGES, response);
    } finally {
      messages.release();
    }
  }

  private static byte[] joined(List<ShortMessage> found) {
    var body = new ByteArrayOutputStream();
    for (ShortMessage message : found) {
      String line =
          message.eventId()
              + " "
              + message.form().contentType
              + " "
              + message.content().length
              + "\n";
      body.writeBytes(line.getBytes(US_ASCII));
      body.writeBytes(message.content());
    }
    return body.toByteArray();
  }

  private void serveMessage(
      UUID eventId,
      MessageForm form,
      IntFunction<Permits> permitsBySize,
      HttpServletResponse response)
      throws IOException {
    messages.acquire();
    try {
      Optional<byte[]> content = attachments.shortMessage(eventId, form);
      if (content.isPresent()) {
        write(ifPermitted(List.of(eventId), content.get()), form.contentType, response);
        return;
      }
    } finally {
      messages.release();
    }
    serve(
        eventId,
        form.position,
        () -> findMessage(eventId, form),
        form.contentType,
        permitsBySize,
        response);
  }

  private AttachmentView findMessage(UUID eventId, MessageForm form) {
    return ifPermitted(List.of(eventId), attachments.rowOf(eventId, form))
        .orElseThrow(
            () ->
                Problem.NOT_FOUND.exception(
                    "Event "
                        + eventId
                        + " has no message in this form. Use /mime if the event has the field mime, and otherwise /message."));
  }

  private void serve(
      UUID eventId,
      int position,
      Supplier<AttachmentView> file,
      String type,
      IntFunction<Permits> permitsBySize,
      HttpServletResponse response)
      throws IOException {
    int size = file.get().size();
    Permits permits = permitsBySize.apply(size);
    permits.acquire();
    try {
      // Complete before the response starts, so that a failure cannot look like part of the file.
      byte[] content =
          attachments.content(eventId, position, size).orElseThrow(() -> gone(file.get()));
      write(content, type, response);
    } finally {
      permits.release();
    }
  }

  private static void write(byte[] content, String type, HttpServletResponse response)
      throws IOException {
    response.setContentType(type);
    response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment");
    response.setContentLength(content.length);
    response.getOutputStream().write(content);
  }

  /** Checks after the read, or an email that commits in between would pass. */
  private <T> T ifPermitted(List<UUID> eventIds, T read) {
    if (!caller.mayReadSecrets() && attachments.areSecret(eventIds)) {
      caller.requireSecrets();
    }
    return read;
  }

  private AttachmentView find(UUID eventId, int index) {
    List<AttachmentView> files = ifPermitted(List.of(eventId), attachments.of(eventId));
    if (index < 0 || index >= files.size()) {
      throw Problem.NOT_FOUND.exception("Event " + eventId + " has no attachment " + index + ".");
    }
    return files.get(index);
  }

  private static ErrorResponseException gone(AttachmentView file) {
    return file.erased()
        ? Problem.CUSTOMER_ERASED.exception(
            HttpStatus.GONE, "The content was erased with its customer.")
        : Problem.ATTACHMENT_EXPIRED.exception(
            "The file is older than orders.attachments.retention. Send it again with POST /emails.");
  }
}
