package id.kabar.orders.shopoutbox.connection;

import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;

/** Distinguishes a failure of Kabar's database from one of the shop's. */
public final class KabarUnavailable extends RuntimeException {

  private static final long serialVersionUID = 1;

  public KabarUnavailable(String detail) {
    super(detail);
  }

  public static <T> T inKabar(Supplier<T> statement) {
    try {
      return statement.get();
    } catch (DataAccessException failure) {
      throw new KabarUnavailable(Fault.of(failure).detail());
    }
  }
}
