/**
 * Reads, stores and serves the files that requests attach to emails. Events carry only their number
 * and size. It does not depend on orders.
 */
@NullMarked
package id.kabar.orders.attachment;

import org.jspecify.annotations.NullMarked;
