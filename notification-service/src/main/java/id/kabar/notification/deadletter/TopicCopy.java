package id.kabar.notification.deadletter;

import java.time.OffsetDateTime;

/**
 * The position of a dead letter's copy in the dead-letter topic.
 *
 * @param failedAt the failure that the copy describes
 */
record TopicCopy(long id, OffsetDateTime failedAt, int partition, long offset) {}
