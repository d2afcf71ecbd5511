/** Decides which connections must be encrypted. The services and the upgrade's check share it. */
@NullMarked
package id.kabar.support.tls;

import org.jspecify.annotations.NullMarked;
