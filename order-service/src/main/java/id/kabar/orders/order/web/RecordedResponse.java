package id.kabar.orders.order.web;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.order.Recorded;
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

  static @Nullable List<InvalidField> warnings(
      Recorded<?> result, @Nullable List<InvalidField> ofFields) {
    return NewAttachments.warnings(ofFields, result.attachmentWarning());
  }
}
