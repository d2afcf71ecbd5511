package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.apache.hc.client5.http.entity.mime.ByteArrayBody;
import org.apache.hc.client5.http.entity.mime.MultipartEntityBuilder;
import org.apache.hc.client5.http.entity.mime.MultipartPartBuilder;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.springframework.http.MediaType;
import org.springframework.http.StreamingHttpOutputMessage.Body;
import org.springframework.util.FastByteArrayOutputStream;
import org.springframework.util.MultiValueMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The body of an HTTP request. A large one is never held in memory: it is encoded once to measure
 * it, and again while it is sent.
 */
final class RequestBody {

  private static final int SMALL_BYTES = 1024 * 1024;
  private static final int HELD_BACK_BYTES = 1024;

  private final MediaType type;
  private final Body encoder;
  private final long length;

  private RequestBody(MediaType type, Body encoder) {
    var measured = new Split(0, OutputStream.nullOutputStream());
    writeInMemory(encoder, measured);
    this.type = type;
    this.length = measured.length;
    this.encoder = isLarge(length) ? encoder : measured.end::writeTo;
  }

  /** See {@link HttpApi#submit}. */
  static RequestBody of(Object body, JsonMapper json) {
    return switch (body) {
      case byte[] bytes -> new RequestBody(MediaType.APPLICATION_JSON, out -> out.write(bytes));
      case MultiValueMap<?, ?> fields -> multipart(fields);
      default -> new RequestBody(MediaType.APPLICATION_JSON, out -> writeJson(out, body, json));
    };
  }

  static boolean isLarge(long length) {
    return length > SMALL_BYTES;
  }

  MediaType type() {
    return type;
  }

  long length() {
    return length;
  }

  /**
   * Writes the body.
   *
   * @param beforeEnd runs while the body is incomplete: before a small body, and before the last
   *     bytes of a large one
   */
  void writeTo(OutputStream out, Runnable beforeEnd) throws IOException {
    if (!isLarge(length)) {
      beforeEnd.run();
      encoder.writeTo(out);
      return;
    }
    var split = new Split(length - HELD_BACK_BYTES, out);
    encoder.writeTo(split);
    out.flush();
    beforeEnd.run();
    split.end.writeTo(out);
  }

  /** The whole body, in an array that is allocated once. */
  byte[] toByteArray() {
    var bytes = new FastByteArrayOutputStream(Math.toIntExact(length));
    writeInMemory(encoder, bytes);
    return bytes.toByteArrayUnsafe();
  }

  private static void writeInMemory(Body encoder, OutputStream out) {
    try {
      encoder.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void writeJson(OutputStream out, Object value, JsonMapper json)
      throws IOException {
    try {
      json.writeValue(out, value);
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException lostConnection) {
        throw lostConnection;
      }
      throw e;
    }
  }

  private static RequestBody multipart(MultiValueMap<?, ?> fields) {
    // A random boundary: customers' text must not be able to contain it.
    var form = MultipartEntityBuilder.create().setBoundary(UUID.randomUUID().toString());
    fields.forEach(
        (name, values) -> values.forEach(value -> addPart(form, name.toString(), value)));
    HttpEntity entity = form.build();
    return new RequestBody(MediaType.parseMediaType(entity.getContentType()), entity::writeTo);
  }

  private static void addPart(MultipartEntityBuilder form, String name, Object value) {
    if (value instanceof Attachment file) {
      // RFC 7578 wants the name in raw UTF-8. The builder would add filename*, for which Mailgun
      // drops the file, and it writes headers in ISO 8859-1.
      String quoted = file.name().replaceAll("[\"\\\\]", "\\\\$0");
      String disposition = "form-data; name=\"" + name + "\"; filename=\"" + quoted + "\"";
      form.addPart(
          MultipartPartBuilder.create(new ByteArrayBody(file.content(), file.name()))
              .setHeader("Content-Disposition", new String(disposition.getBytes(UTF_8), ISO_8859_1))
              .setHeader("Content-Type", file.contentType())
              .build());
    } else {
      form.addTextBody(name, value.toString(), ContentType.TEXT_PLAIN.withCharset(UTF_8));
    }
  }

  /** Passes on the first bytes, and keeps the end unless it is large. */
  private static final class Split extends OutputStream {

    private final long bytesToPass;
    private final OutputStream target;
    private final ByteArrayOutputStream end = new ByteArrayOutputStream();
    private long length;

    Split(long bytesToPass, OutputStream target) {
      this.bytesToPass = bytesToPass;
      this.target = target;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      int passed = Math.clamp(bytesToPass - length, 0, count);
      target.write(bytes, offset, passed);
      length += count;
      if (!isLarge(length - bytesToPass)) {
        end.write(bytes, offset + passed, count - passed);
      }
    }
  }
}
