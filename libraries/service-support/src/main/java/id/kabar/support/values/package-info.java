/** The rules for a shop's times, amounts and text on which the services must agree. */
@NullMarked
package id.kabar.support.values;

import org.jspecify.annotations.NullMarked;
