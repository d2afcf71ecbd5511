package id.kabar.orders.api;

import java.util.List;
import java.util.function.Consumer;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads JSON that does not arrive in a request, with the limit and rules of {@link ValidBody}. */
@Component
public class JsonBodies {

  private final JsonMapper json;
  private final RequestReader reader;
  private final ApiSettings settings;

  JsonBodies(JsonMapper json, RequestReader reader, ApiSettings settings) {
    this.json = json;
    this.reader = reader;
    this.settings = settings;
  }

  /**
   * Returns the valid record.
   *
   * @param warnings receives the fields that were repaired or dropped
   * @throws ErrorResponseException with the problem that the API would return
   */
  public <T> T read(
      byte[] body, Class<T> type, Consumer<List<InvalidField>> warnings, String... alsoRequired) {
    BoundedBody bounded = BoundedBody.of(body, maxBytes(), json);
    RequestReader.Result<T> result =
        reader.read(bounded.withFiles(parse(bounded.json())), type, alsoRequired);
    warnings.accept(result.warnings());
    return result.request();
  }

  public int maxBytesWithFiles() {
    return maxBytes() + BoundedBody.MAX_ENCODED_BYTES;
  }

  public int maxBytes() {
    return Math.toIntExact(settings.maxBody().toBytes());
  }

  private JsonNode parse(byte[] body) {
    try {
      return body.length == 0 ? MissingNode.getInstance() : json.readValue(body, JsonNode.class);
    } catch (JacksonException fault) { // not kept as the cause, because it quotes the body
      throw new ErrorResponseException(HttpStatus.BAD_REQUEST, JsonFault.problem(fault), null);
    } catch (NumberFormatException fault) {
      throw JsonFault.numberOutOfRange();
    }
  }
}
