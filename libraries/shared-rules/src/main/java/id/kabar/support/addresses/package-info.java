/** Normalizes an address, finds it in stored data, and masks addresses in free text. */
@NullMarked
package id.kabar.support.addresses;

import org.jspecify.annotations.NullMarked;
