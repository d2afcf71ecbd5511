package id.kabar.notification.content.preview;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.reflect.Type;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Skips the attachments of an order in a large request for an example, which never uses them. They
 * are not held in memory, and do not count towards the limit of {@code OperatorBodyLimit}.
 */
@ControllerAdvice(assignableTypes = EmailController.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class ExampleWithoutFiles extends RequestBodyAdviceAdapter {

  private static final int MAX_BYTES = 2 * 1024 * 1024;

  /** As in order-service: the files of one email in Base64. */
  private static final int MAX_FILE_BYTES = 8 * 1024 * 1024;

  private static final JsonPointer FILES = JsonPointer.compile("/fields/attachments");

  private record Message(HttpHeaders getHeaders, InputStream getBody) implements HttpInputMessage {}

  @Override
  public boolean supports(
      MethodParameter parameter, Type target, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  @Override
  public HttpInputMessage beforeBodyRead(
      HttpInputMessage request,
      MethodParameter parameter,
      Type target,
      Class<? extends HttpMessageConverter<?>> converter)
      throws IOException {
    byte[] start = request.getBody().readNBytes(MAX_BYTES + 1);
    byte[] body = start.length > MAX_BYTES ? withoutFiles(start, request.getBody()) : start;
    return new Message(request.getHeaders(), new ByteArrayInputStream(body));
  }

  private static byte[] withoutFiles(byte[] start, InputStream rest) {
    var body = new Limited(new SequenceInputStream(new ByteArrayInputStream(start), rest));
    var kept = new ByteArrayOutputStream();
    try (JsonParser parser = JsonMapper.shared().createParser(body);
        JsonGenerator json = JsonMapper.shared().createGenerator(kept)) {
      while (parser.nextToken() != null) {
        if (parser.isExpectedStartArrayToken()
            && parser.streamReadContext().pathAsPointer().equals(FILES)) {
          body.skipFiles(parser);
          json.writeNull();
        } else {
          json.copyCurrentEventExact(parser);
        }
      }
    } catch (JacksonException tooLargeOrMalformed) {
      return start; // which OperatorBodyLimit rejects
    }
    return kept.toByteArray();
  }

  /** Fails as soon as the parser has read too much, also in the middle of a string. */
  private static final class Limited extends FilterInputStream {

    private long remaining = MAX_BYTES;
    private long remainingForFiles = MAX_FILE_BYTES;

    Limited(InputStream body) {
      super(body);
    }

    void skipFiles(JsonParser parser) {
      long forRest = remaining;
      remaining = remainingForFiles;
      parser.skipChildren();
      remainingForFiles = remaining;
      remaining = forRest;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      remaining -= count;
      if (count > 0 && remaining < 0) {
        throw new IOException("The body is too large");
      }
      return count;
    }

    /** Closing the request would wait for the rest of its body. */
    @Override
    public void close() {}
  }
}
