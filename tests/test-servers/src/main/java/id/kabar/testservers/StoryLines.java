package id.kabar.testservers;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Enables the logger of an email's steps and collects its lines, until it is closed. */
public final class StoryLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {

  private final Logger logger = (Logger) LoggerFactory.getLogger("kabar.story");
  private final List<String> lines = new CopyOnWriteArrayList<>();

  public StoryLines() {
    start();
    logger.addAppender(this);
    logger.setLevel(Level.DEBUG);
  }

  /** The lines that end with these ids, without the ids. */
  public List<String> of(Object aggregate, Object event) {
    String ids = " [aggregate=" + aggregate + " event=" + event + "]";
    return lines.stream()
        .filter(line -> line.endsWith(ids))
        .map(line -> line.replace(ids, ""))
        .toList();
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(event.getFormattedMessage());
  }

  @Override
  public void close() {
    logger.setLevel(null);
    logger.detachAppender(this);
  }
}
