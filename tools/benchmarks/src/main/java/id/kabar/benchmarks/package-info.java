/**
 * What is measured, on which servers, and how often. The relays that are compared are in {@code
 * outbox}, the whole way of an order in {@code payments}, and what becomes of the figures in {@code
 * report}.
 */
@NullMarked
package id.kabar.benchmarks;

import org.jspecify.annotations.NullMarked;
