package id.kabar.orders.rejection;

/** The table that holds the rows behind rejected reports. */
public interface FailedRows {

  /** Deletes the row of this key, if it is still failed. */
  void dismissByKey(String rowKey);
}
