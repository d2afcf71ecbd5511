package id.kabar.orders.order.web;

import id.kabar.orders.order.Recorded;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** Starts the response to an idempotent request: 201 the first time, 200 for a repeated one. */
final class RecordedResponse {

  private RecordedResponse() {}

  static ResponseEntity.BodyBuilder of(Recorded<?> result) {
    return ResponseEntity.status(result.created() ? HttpStatus.CREATED : HttpStatus.OK);
  }
}
