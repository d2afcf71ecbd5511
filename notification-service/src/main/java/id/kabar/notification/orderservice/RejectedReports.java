package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * Open rejected reports.
 *
 * @param open the number of all of them
 * @param reports the newest 100 that match the request
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RejectedReports(int open, List<RejectedReport> reports) {}
