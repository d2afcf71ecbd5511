package id.kabar.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.logging.Log;

/** Logs each distinct warning once, in bounded memory. */
final class DistinctWarnings {

  private static final int CAPACITY = 1000;

  private final Log log;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  DistinctWarnings(Log log) {
    this.log = log;
  }

  void warn(String message) {
    if (logged.size() < CAPACITY && logged.add(message)) {
      log.warn(message);
    }
  }
}
