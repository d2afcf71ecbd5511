package id.kabar.orders.shopoutbox.table;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Enumeration;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a row, of which only the start is in memory if it exceeds the limit of a report.
 *
 * @param size in bytes of the database's encoding
 * @param partBytes the length of each part but the last
 * @param partAt loads the part at an offset
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Payload(byte[] start, long size, int partBytes, IntFunction<byte[]> partAt) {

  /** The database reads a payload from its beginning for each part, so the cost is quadratic. */
  public static final long MAX_SEARCHED_BYTES = 64 * 1024 * 1024;

  /** The bytes that {@link ShopOutboxSql#READ} has returned; null if the row has no payload. */
  public static byte @Nullable [] startIn(ResultSet row) throws SQLException {
    byte[] whole = row.getBytes("whole");
    return whole != null ? whole : row.getBytes("payload");
  }

  public boolean isInMemory() {
    return start.length < partBytes;
  }

  public boolean isSearchable() {
    return size <= MAX_SEARCHED_BYTES;
  }

  /** Has only the start of a payload that is not searchable. */
  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else that is lazy
  public InputStream open() {
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          private int offset;
          private boolean more = true;

          @Override
          public boolean hasMoreElements() {
            return more;
          }

          @Override
          public InputStream nextElement() {
            byte[] part = offset == 0 ? start : partAt.apply(offset);
            offset += part.length;
            more = part.length == partBytes && isSearchable();
            return new ByteArrayInputStream(part);
          }
        });
  }
}
