package id.kabar.orders.order.web;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.request.Warnings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** Starts the response to an idempotent request: 201 the first time, 200 for a repeated one. */
public final class RecordedResponse {

  private RecordedResponse() {}

  public static ResponseEntity.BodyBuilder of(Recorded<?> result) {
    return ResponseEntity.status(result.created() ? HttpStatus.CREATED : HttpStatus.OK);
  }

  /** All warnings of the response; null if there are none. */
  static @Nullable List<InvalidField> warnings(
      Recorded<?> result, @Nullable List<InvalidField> ofFields) {
    List<InvalidField> all = new ArrayList<>(ofFields == null ? List.of() : ofFields);
    all.addAll(Warnings.of(result));
    return all.isEmpty() ? null : all;
  }
}
