package id.kabar.orders.privacy.expiry;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The expiry of customers' personal data.
 *
 * @param retention How long an order keeps its personal data after Kabar's latest record about it,
 *     and a requested email its recipient, such as 730d. The removal cannot be undone. If unset,
 *     they are kept until an erasure.
 */
@ConfigurationProperties("orders.personal-data")
record PersonalDataSettings(@Nullable Duration retention) {}
