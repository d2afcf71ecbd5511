package id.kabar.support.database;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import java.sql.SQLTransientConnectionException;

/** Tells a busy connection pool from a database that is unavailable. */
public final class PoolTimeouts {

  private PoolTimeouts() {}

  /** The pool's timeout has the driver's failure as its cause, unless the pool was only busy. */
  public static boolean isPoolBusy(Exception failure) {
    return getMostSpecificCause(failure) instanceof SQLTransientConnectionException;
  }
}
