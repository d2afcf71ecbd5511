/** Computes the digests that the services store and compare. */
@NullMarked
package id.kabar.support.digest;

import org.jspecify.annotations.NullMarked;
