package id.kabar.notification.inbox;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The order in which a customer receives the emails of one order.
 *
 * @param maxWait Maximum time that an email waits for a preceding event that has not arrived.
 */
@ConfigurationProperties("notification.ordering")
public record OrderingSettings(@DefaultValue("15m") Duration maxWait) {}
