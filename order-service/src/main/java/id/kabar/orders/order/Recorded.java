package id.kabar.orders.order;

/**
 * The result of an idempotent request.
 *
 * @param created false if an earlier request had already recorded it
 */
public record Recorded<T>(T value, boolean created) {}
