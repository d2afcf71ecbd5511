package id.kabar.notification.operations.support.list;

import java.time.LocalDate;
import java.time.OffsetDateTime;

/** The list's parameters {@code since} and {@code until} select the day's emails. */
record Day(LocalDate date, OffsetDateTime since, OffsetDateTime until, long sent, long failed) {}
