package id.kabar.notification.kafka;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.stereotype.Component;

/**
 * Drops the stack trace that a listener's container logs each time that Kafka denies it access.
 * {@link PollFailures} logs those failures. A log level would also hide why a container stops.
 */
@Component
class AccessDeniedLogFilter extends TurboFilter implements InitializingBean {

  @Override
  public void afterPropertiesSet() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      logging.addTurboFilter(this);
    }
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable failure) {
    return (failure instanceof AuthenticationException || failure instanceof AuthorizationException)
            && logger.getName().equals(KafkaMessageListenerContainer.class.getName())
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
