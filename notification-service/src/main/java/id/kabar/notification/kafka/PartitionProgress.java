package id.kabar.notification.kafka;

/**
 * How far the consumer group has read a partition.
 *
 * @param next the committed offset, or the start of the log if that is higher
 * @param assigned whether a live consumer owns the partition
 */
public record PartitionProgress(long next, long end, boolean assigned) {}
