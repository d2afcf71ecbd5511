package id.kabar.orders.intake.rejection;

import id.kabar.orders.intake.origin.RowKey;
import java.util.Optional;

/** The table that holds the rows behind rejected reports. */
public interface FailedRows {

  /** Deletes the row of this key, if it is still failed. */
  void dismissByKey(RowKey rowKey);

  /** Reads the row of this key, if it is still failed and has its payload. */
  Optional<Report> read(RowKey rowKey);
}
