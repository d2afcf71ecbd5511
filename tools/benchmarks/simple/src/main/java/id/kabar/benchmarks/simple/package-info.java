/**
 * The application of most articles on the outbox: one process, a scheduled relay, and one email at
 * a time per partition. Compared with, never shipped.
 */
@NullMarked
package id.kabar.benchmarks.simple;

import org.jspecify.annotations.NullMarked;
