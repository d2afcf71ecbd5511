package id.kabar.notification.store;

import java.util.Locale;

/** Bounds the memory of a job that reads pages of rows, each of which may have a megabyte. */
public final class PayloadPages {

  public static final int FULL_BYTES = 4 * 1024 * 1024;

  private PayloadPages() {}

  /** Ends a page after the row that fills it. The query has the columns id and payload. */
  public static String limited(String query) {
    return String.format(
        Locale.ROOT,
        """
        select *
        from (select *, sum(octet_length(payload))
                            over (order by id rows between unbounded preceding and 1 preceding) as bytes_before
              from (%s) page) sized
        where coalesce(bytes_before, 0) < %s
        order by id
        """,
        query,
        FULL_BYTES);
  }
}
