package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.ReportReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** The report readers whose credentials are configured, by provider. */
@Component
class ReportReaders {

  private final Map<String, ReportReader> enabled;

  ReportReaders(List<ReportReader> readers) {
    this.enabled =
        readers.stream()
            .filter(ReportReader::isEnabled)
            .collect(Collectors.toMap(ReportReader::provider, reader -> reader));
  }

  Optional<ReportReader> find(String provider) {
    return Optional.ofNullable(enabled.get(provider));
  }

  boolean anyEnabled() {
    return !enabled.isEmpty();
  }

  List<String> paths() {
    return enabled.keySet().stream().sorted().map("/webhooks/"::concat).toList();
  }
}
