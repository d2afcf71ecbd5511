package id.kabar.orders.api;

import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.email.GivenMessages;
import id.kabar.orders.order.request.GivenCurrency;
import jakarta.validation.Validation;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads request bodies as the API does, without a server. */
public final class Requests {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();
  public static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private static final RequestReader READER =
      new RequestReader(
          JSON,
          Validation.buildDefaultValidatorFactory().getValidator(),
          List.of(GivenCurrency.of("IDR")),
          List.of(GivenAttachments.reader(), GivenMessages.reader()),
          Clock.fixed(NOW, ZoneOffset.UTC));

  private Requests() {}

  public static <T> T read(JsonNode body, Class<T> type) {
    return READER.read(body, type).request();
  }

  /** The messages by field. Single quotes stand for double quotes. */
  public static Map<String, String> warnings(String body, Class<?> type) {
    return READER.read(JSON.readTree(body.replace('\'', '"')), type).warnings().stream()
        .collect(
            Collectors.toMap(
                InvalidField::field, InvalidField::message, (one, other) -> one + "; " + other));
  }

  /** Single quotes stand for double quotes. */
  public static <T> T read(String body, Class<T> type) {
    return read(JSON.readTree(body.replace('\'', '"')), type);
  }

  /** The messages by field; empty if the body is valid. */
  public static Map<String, String> errors(String body, Class<?> type) {
    try {
      read(body, type);
      return Map.of();
    } catch (InvalidRequest invalid) {
      return ((List<?>) invalid.getBody().getProperties().get("errors"))
          .stream()
              .map(InvalidField.class::cast)
              .collect(Collectors.toMap(InvalidField::field, InvalidField::message));
    }
  }
}
