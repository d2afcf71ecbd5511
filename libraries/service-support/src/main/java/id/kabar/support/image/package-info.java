/** Reports how a service's container image was built. META-INF/spring.factories registers it. */
@NullMarked
package id.kabar.support.image;

import org.jspecify.annotations.NullMarked;
