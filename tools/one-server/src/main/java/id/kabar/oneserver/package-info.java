/** Production on one server: the folder that {@code kabar init} writes. */
@NullMarked
package id.kabar.oneserver;

import org.jspecify.annotations.NullMarked;
