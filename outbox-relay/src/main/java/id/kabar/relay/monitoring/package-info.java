/**
 * Measures the outbox and reports on the relay through gauges, health and diagnostics. Changes
 * nothing.
 */
@NullMarked
package id.kabar.relay.monitoring;

import org.jspecify.annotations.NullMarked;
