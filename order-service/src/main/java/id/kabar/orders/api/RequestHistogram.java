package id.kabar.orders.api;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.springframework.stereotype.Component;

/**
 * Default latency buckets for {@code http.server.requests}. Spring Boot's setting matches by
 * prefix, so it would also change the type and the series of {@code http.server.requests.active}.
 */
@Component
class RequestHistogram implements MeterFilter {

  private static final DistributionStatisticConfig BUCKETS =
      DistributionStatisticConfig.builder()
          .serviceLevelObjectives(
              LongStream.of(5, 10, 25, 50, 100, 250, 500, 1_000, 2_000, 5_000)
                  .map(TimeUnit.MILLISECONDS::toNanos)
                  .asDoubleStream()
                  .toArray())
          .build();

  @Override
  public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
    return id.getName().equals("http.server.requests") ? config.merge(BUCKETS) : config;
  }
}
