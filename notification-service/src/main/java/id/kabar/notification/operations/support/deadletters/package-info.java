/** The routes with which operators list, replay and discard dead letters. */
@NullMarked
package id.kabar.notification.operations.support.deadletters;

import org.jspecify.annotations.NullMarked;
