/**
 * Carries chosen ports of a Docker host's localhost into the services of a server folder, through
 * Unix sockets: docs/reference/server-folder.md#the-host-link. It needs only the JDK.
 */
@NullMarked
package id.kabar.support.link;

import org.jspecify.annotations.NullMarked;
