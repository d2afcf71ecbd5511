package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * A file that came with a request, without its content.
 *
 * @param name null once the file has expired or was erased
 * @param size in bytes
 * @param available whether order-service still has the content
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RequestAttachment(
    @Nullable String name, String contentType, long size, boolean available) {}
