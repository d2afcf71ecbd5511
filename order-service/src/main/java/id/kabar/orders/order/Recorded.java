package id.kabar.orders.order;

import org.springframework.http.HttpStatus;

/**
 * The result of an idempotent request.
 *
 * @param created false if an earlier request had already recorded it
 */
record Recorded<T>(T value, boolean created) {

  HttpStatus status() {
    return created ? HttpStatus.CREATED : HttpStatus.OK;
  }
}
